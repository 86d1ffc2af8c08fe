# The simulator's seeds in eight shards. Each prints its report to its log: see docs/operating/load-testing.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-sim
spec:
  completionMode: Indexed
  # Change this together with --shard. Shards are independent, so any parallelism gives the same result.
  completions: 8
  parallelism: 8
  # A seed that fails would fail again. Its shard still has a report, and the other shards continue.
  backoffLimitPerIndex: 0
  podFailurePolicy:
    rules:
      # An evicted pod is replaced.
      - action: Ignore
        onPodConditions:
          - { type: DisruptionTarget, status: 'True' }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate-sim }
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: simulator
          image: quorate:local
          args:
            - sim
            - run
            - --protocol=raft
            - --seeds=10000
            - --shard=$(JOB_COMPLETION_INDEX)/8
            - --jobs=1
            - --keep-going
            - --json
          resources:
            requests: { cpu: '1', memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # The plans of failed seeds are written there.
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
