apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-table
data:
  QUORATE_INITIAL_CLUSTER: quorate-table-0=tcp://quorate-table-0.quorate-table-peers:8100,quorate-table-1=tcp://quorate-table-1.quorate-table-peers:8100,quorate-table-2=tcp://quorate-table-2.quorate-table-peers:8100
  # Change this to "existing" once the cluster runs, so that pods with empty volumes never bootstrap a second cluster.
  QUORATE_INITIAL_CLUSTER_STATE: new
  QUORATE_PROTOCOL: raft
  QUORATE_LOG_FORMAT: json
  # Add QUORATE_SELF_REPAIR: 'true' to have a healthy majority replace a pod's corrupt data. The volume then needs room for two copies.
  # 448 MiB. A node keeps its partitions in memory, so change it together with the memory limit. It also limits a node on RocksDB.
  QUORATE_QUOTA_BACKEND_BYTES: '469762048'
  QUORATE_ACCESS_KEYS_FILE: /etc/quorate/access-keys
  # There is no TLS: only the network policy in network.yaml keeps other pods from the peer port.
  QUORATE_INSECURE: 'true'
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-table
spec:
  serviceName: quorate-table-peers
  replicas: 3
  # No node is ready until a majority runs, so an ordered start would wait forever for the first pod.
  podManagementPolicy: Parallel
  # With Parallel, a RollingUpdate may stop a pod while another is down, which loses the majority. restart.sh replaces the pods instead.
  updateStrategy:
    type: OnDelete
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: quorate-table }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate-table }
    spec:
      # The Services would inject QUORATE_ variables that look like flags.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          minDomains: 3
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate-table }
      containers:
        - name: node
          image: quorate:local
          # As flags, the values must not be empty, so a pod that does not know its zone refuses to start.
          args: [table, '--region=$(REGION)', '--zone=$(ZONE)', '--machine=$(MACHINE)']
          # Kubernetes 1.35 and later copy these two labels from the machine to its pods.
          env:
            - name: REGION
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/region']" }
            - name: ZONE
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" }
            - name: MACHINE
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: POD
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            # The names that clients in other namespaces dial. Add that of an Ingress here, because this overrides the ConfigMap.
            - name: QUORATE_HOST_WHITELIST
              value: quorate-table.$(NAMESPACE),quorate-table-peers.$(NAMESPACE),$(POD).quorate-table-peers.$(NAMESPACE)
          envFrom:
            - configMapRef: { name: quorate-table }
          ports:
            - { name: client, containerPort: 8000 }
            - { name: peer, containerPort: 8100 }
          # The port opens only after the journal has been read. This allows ten minutes for that.
          startupProbe:
            httpGet: { path: /livez, port: client }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /livez, port: client }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: client }
            periodSeconds: 3
            timeoutSeconds: 3
          # There is no CPU limit, because a throttled leader misses its heartbeats.
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: keys, mountPath: /etc/quorate, readOnly: true }
      volumes:
        - name: keys
          secret: { secretName: quorate-table }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate-table
spec:
  maxUnavailable: 1
  # Without a majority no pod is ready, and the default policy would refuse the evictions that can repair them.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: quorate-table }
