apiVersion: v1
kind: Service
metadata:
  name: quorate-table-peers
spec:
  clusterIP: None
  # Nodes have to find each other to become ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate-table }
  ports:
    - { name: client, port: 8000, targetPort: client }
    - { name: peer, port: 8100, targetPort: peer }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-table
spec:
  selector: { app.kubernetes.io/name: quorate-table }
  ports:
    - { name: client, port: 8000, targetPort: client }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-table
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorate-table }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: quorate-table }
    - from:
        - podSelector:
            matchLabels: { uses-quorate: 'true' }
        - namespaceSelector:
            matchLabels: { uses-quorate: 'true' }
      ports:
        - port: 8000
