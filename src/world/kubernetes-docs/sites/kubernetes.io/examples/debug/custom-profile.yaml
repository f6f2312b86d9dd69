env:
  - { name: ENV_VAR_1, value: value_1 }
  - { name: ENV_VAR_2, value: value_2 }
securityContext:
  capabilities: { add: [NET_ADMIN, SYS_TIME] }
