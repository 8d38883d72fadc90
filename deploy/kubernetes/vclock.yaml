# Three servers, one in each pod, named after the pods. To change their number, change `replicas`, VC_SERVERS, and the lists in
# vclock.json and kustomization.yaml.
apiVersion: v1
kind: Service
metadata:
  name: vclock
  labels: { app.kubernetes.io/name: vclock }
spec:
  # Headless, so that each pod has a name (vclock-0.vclock). Servers must find each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: vclock }
  ports:
    - { name: vclock, port: 9990, targetPort: vclock }
    - { name: admin, port: 8990, targetPort: admin }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vclock
  labels: { app.kubernetes.io/name: vclock }
spec:
  serviceName: vclock
  replicas: 3
  # Starts all pods at once. Started one by one, the first would wait for the others for ever.
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  minReadySeconds: 5
  selector:
    matchLabels: { app.kubernetes.io/name: vclock }
  template:
    metadata:
      labels: { app.kubernetes.io/name: vclock }
    spec:
      automountServiceAccountToken: false
      # vc gives its server 15 s to stop.
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          # If two of three servers ran on one machine, losing that machine would lose the majority.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: vclock }
      containers:
        - name: server
          # Build it with deploy/Dockerfile and push it to your registry.
          image: registry.example/vclock:0.1.0
          args:
            - serve
            - --only
            - $(POD_NAME)
            - --bind
            - 0.0.0.0
            - --data
            - /var/lib/vclock
            - --json
            - --log-format
            - json
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: VC_CLUSTER, value: vclock }
            - name: VC_SERVERS
              value: vclock-0=vclock-0.vclock:9990,vclock-1=vclock-1.vclock:9990,vclock-2=vclock-2.vclock:9990
            - { name: VC_TLS_CERT, value: "/etc/vclock/{name}.crt" }
            - { name: VC_TLS_KEY, value: "/etc/vclock/{name}.key" }
            - { name: VC_TLS_CA, value: /etc/vclock/ca.crt }
            - { name: VC_ACCESS_FILE, value: /etc/vclock/access.json }
          ports:
            - { name: vclock, containerPort: 9990 }
            - { name: admin, containerPort: 8990 }
          # Opening a large store can take a while.
          startupProbe:
            httpGet: { path: /healthz, port: admin, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /healthz, port: admin, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          # A server that is catching up is healthy, but not ready.
          readinessProbe:
            httpGet: { path: /readyz, port: admin, scheme: HTTPS }
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/vclock }
            # A folder, not single files: those would not change in a running pod.
            - { name: protection, mountPath: /etc/vclock, readOnly: true }
      volumes:
        - name: protection
          secret: { secretName: vclock, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        # Use a disk, not a network file system: the store maps its file into memory and locks it.
        accessModes: [ReadWriteOnce]
        # Enough for about 20,000 photos of 350 KB, from all users together. Each server has them all.
        resources: { requests: { storage: 10Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vclock
  labels: { app.kubernetes.io/name: vclock }
spec:
  # Two of three servers are a majority.
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: vclock }
---
# Servers reach each other, pods with the label vclock-client reach both ports, and the namespace `monitoring` reaches the HTTP
# port, which has the metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vclock
  labels: { app.kubernetes.io/name: vclock }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vclock }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: vclock }
      ports:
        - { port: vclock }
        - { port: admin }
    - from:
        - podSelector:
            matchLabels: { vclock-client: "true" }
      ports:
        - { port: vclock }
        - { port: admin }
    - from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
      ports:
        - { port: admin }
