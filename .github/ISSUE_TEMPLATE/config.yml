blank_issues_enabled: true
contact_links:
  - name: A question
    url: https://github.com/vclock/vclock/discussions
    about: How to do something, whether it fits, what a guarantee means. Others can find the answers there.
  - name: A vulnerability
    url: https://github.com/vclock/vclock/security/advisories/new
    about: Privately. SECURITY.md says what is in scope.
