#include raw.githubusercontent.com/open-policy-agent/gatekeeper/deploy/gatekeeper.yaml
