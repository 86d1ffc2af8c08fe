apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate
data:
  QUORATE_INITIAL_CLUSTER: quorate-0=tcp://quorate-0.quorate-peers:2380,quorate-1=tcp://quorate-1.quorate-peers:2380,quorate-2=tcp://quorate-2.quorate-peers:2380
  # Change this to "existing" once the cluster runs, so that pods with empty volumes never bootstrap a second cluster.
  QUORATE_INITIAL_CLUSTER_STATE: new
  QUORATE_PROTOCOL: raft
  QUORATE_LOG_FORMAT: json
  # Add QUORATE_SELF_REPAIR: 'true' to have a healthy majority replace a pod's corrupt data. The volume then needs room for two copies.
  # Without compaction every store fills up, however few keys it has.
  QUORATE_AUTO_COMPACTION_RETENTION: 30m
  # 448 MiB. A member needs 128 MiB and four times the quota, so change it together with the memory limit.
  QUORATE_QUOTA_BACKEND_BYTES: '469762048'
  # There is no TLS: only the network policy in network.yaml keeps other pods out.
  QUORATE_INSECURE: 'true'
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
spec:
  serviceName: quorate-peers
  replicas: 3
  # No member is ready until a majority runs, so an ordered start would wait forever for the first pod.
  podManagementPolicy: Parallel
  # With Parallel, a RollingUpdate may stop a pod while another is down, which loses the majority. restart.sh replaces the pods instead.
  updateStrategy:
    type: OnDelete
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      # The Service named quorate would inject QUORATE_ variables that look like flags.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: member
          image: quorate:local
          args: [kv]
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: POD
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            # The names that clients in other namespaces dial. Add that of an Ingress here, because this overrides the ConfigMap.
            - name: QUORATE_HOST_WHITELIST
              value: quorate.$(NAMESPACE),quorate-peers.$(NAMESPACE),$(POD).quorate-peers.$(NAMESPACE)
          envFrom:
            - configMapRef: { name: quorate }
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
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
  name: quorate
spec:
  maxUnavailable: 1
  # Without a majority no pod is ready, and the default policy would refuse the evictions that can repair them.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
