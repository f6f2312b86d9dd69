name: Flux
checkedAgainst: memory
en: Flux applies what the simulated world has (podinfo, small charts). It cannot bootstrap, as nobody can write to
  GitHub, and knows no dependencies, alerts or updates of images.
de: Flux wendet an, was die simulierte Welt hat (podinfo, kleine Charts). Ein Bootstrap geht nicht, weil niemand auf
  GitHub schreiben kann; Abhängigkeiten, Alarme und Updates von Images kennt es nicht.
