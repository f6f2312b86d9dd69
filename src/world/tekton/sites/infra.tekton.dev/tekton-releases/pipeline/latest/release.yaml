#include storage.googleapis.com/tekton-releases/pipeline/latest/release.yaml
