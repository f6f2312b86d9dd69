name: Tekton
checkedAgainst: documentation
en: TaskRuns, PipelineRuns and tkn.
de: TaskRuns, PipelineRuns und tkn.
