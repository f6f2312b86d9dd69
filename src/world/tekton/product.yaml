name: Tekton
checkedAgainst: documentation
en: Supports TaskRuns, PipelineRuns and the tkn CLI.
de: TaskRuns, PipelineRuns und tkn.
