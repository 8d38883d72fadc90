# Four workers of the site `eu`, one in each pod. Each serves a quarter of the keys. To double their number, change `replicas` and WORKERS
# together: all keys stay available meanwhile. Needs Kubernetes 1.28, which labels pods with their number.
apiVersion: v1
kind: Service
metadata:
  name: vclock-eu
  labels: { app.kubernetes.io/name: vclock-eu }
spec:
  # Clients may use any worker.
  selector: { app.kubernetes.io/name: vclock-eu }
  ports:
    - { name: vclock, port: 9990, targetPort: vclock }
    - { name: admin, port: 8990, targetPort: admin }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vclock-eu
  labels: { app.kubernetes.io/name: vclock-eu }
spec:
  serviceName: vclock-eu
  replicas: 4
  # vc counts workers from 1.
  ordinals: { start: 1 }
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  minReadySeconds: 5
  selector:
    matchLabels: { app.kubernetes.io/name: vclock-eu }
  template:
    metadata:
      labels: { app.kubernetes.io/name: vclock-eu }
    spec:
      automountServiceAccountToken: false
      # vc gives its worker 15 s to stop.
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      initContainers:
        # Creates the site, or does nothing if it exists.
        - name: site
          # Build it with deploy/Dockerfile and push it to your registry.
          image: &image registry.example/vclock:0.1.0
          args: [site, init, --nats, "nats://nats:4222", --site, eu, --replicas, "3"]
          securityContext: &locked
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
      containers:
        - name: worker
          image: *image
          args:
            - serve
            - --nats
            - nats://nats:4222
            - --site
            - eu
            - --worker
            - $(WORKER)/$(WORKERS)
            - --bind
            - 0.0.0.0
            - --data
            - /var/lib/vclock
            - --json
            - --log-format
            - json
          env:
            - { name: WORKERS, value: "4" }
            - name: WORKER
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: VC_SERVERS, value: "$(POD_NAME)=vclock-eu:9990" }
            - { name: VC_TLS_CERT, value: /etc/vclock/workers.crt }
            - { name: VC_TLS_KEY, value: /etc/vclock/workers.key }
            - { name: VC_TLS_CA, value: /etc/vclock/ca.crt }
            - { name: VC_ACCESS_FILE, value: /etc/vclock/access.json }
            # If NATS has users and TLS, add these files to the Secret. The init container needs the same variables and mount.
            # - { name: VC_NATS_CREDS, value: /etc/vclock/nats.nk }
            # - { name: VC_NATS_CA, value: /etc/vclock/nats-ca.crt }
            # - { name: VC_NATS_CERT, value: /etc/vclock/nats-client.crt }
            # - { name: VC_NATS_KEY, value: /etc/vclock/nats-client.key }
          ports:
            - { name: vclock, containerPort: 9990 }
            - { name: admin, containerPort: 8990 }
          # A new worker loads its keys before it listens.
          startupProbe:
            httpGet: { path: /healthz, port: admin, scheme: HTTPS }
            periodSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: { path: /healthz, port: admin, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: { path: /readyz, port: admin, scheme: HTTPS }
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext: *locked
          volumeMounts:
            - { name: data, mountPath: /var/lib/vclock }
            # A folder, not single files: those would not change in a running pod.
            - { name: protection, mountPath: /etc/vclock, readOnly: true }
      volumes:
        - name: protection
          secret: { secretName: vclock-eu, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        # Use a disk, not a network file system: the store maps its file into memory and locks it.
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vclock-eu
  labels: { app.kubernetes.io/name: vclock-eu }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: vclock-eu }
---
# Pods with the label vclock-client reach both ports, and the namespace `monitoring` reaches the HTTP port, which has the metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vclock-eu
  labels: { app.kubernetes.io/name: vclock-eu }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vclock-eu }
  policyTypes: [Ingress]
  ingress:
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
---
# Only workers reach NATS: they trust each other's requests, and do not check them again.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vclock-eu-nats
  labels: { app.kubernetes.io/name: vclock-eu }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: nats }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: vclock-eu }
        - podSelector:
            matchLabels: { app.kubernetes.io/name: nats }
