name: Vertical Pod Autoscaler (VPA)
checkedAgainst: memory
en: The Vertical Pod Autoscaler goes by the samples of the last day, one a minute, and forgets them with its pod.
de: Der Vertical Pod Autoscaler geht nach den Messungen des letzten Tages, einer pro Minute, und vergisst sie mit
  seinem Pod.
