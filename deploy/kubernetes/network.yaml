apiVersion: v1
kind: Service
metadata:
  name: quorate-peers
spec:
  clusterIP: None
  # Members have to find each other to become ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: client, port: 2379, targetPort: client }
    - { name: peer, port: 2380, targetPort: peer }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate
spec:
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: client, port: 2379, targetPort: client }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorate }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
    - from:
        - podSelector:
            matchLabels: { uses-quorate: 'true' }
        - namespaceSelector:
            matchLabels: { uses-quorate: 'true' }
      ports:
        - port: 2379
