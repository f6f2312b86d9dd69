name: Docker, Podman
checkedAgainst: memory
en: docker and podman on the workstation build images, run them, save them, and push them to where the cluster finds
  them (a registry at the workstation’s address, too, without TLS); kind load brings them to its machines. Steps that
  call unknown programs are taken as done, and a stand-in runs for what they made. Docker’s networks are bridges.
  Compose starts one container for each service, and names the fields that it passes over; nothing restarts a
  container. A registry on the workstation checks logins by htpasswd, but not those of nodes; others with a port take
  pushes without one. A model runs in place of the code of Docker’s workshop.
de: docker und podman auf der Workstation bauen Images, führen sie aus, speichern sie und laden sie dahin hoch, wo der
  Cluster sie findet (auch in eine Registry an der Adresse der Workstation, ohne TLS); kind load bringt sie auf seine
  Maschinen. Schritte, die unbekannte Programme aufrufen, gelten als getan, und ein Ersatz läuft für das, was sie
  machten. Dockers Netzwerke sind Bridges. Compose startet für jeden Service einen Container und nennt die Felder, die
  es übergeht; nichts startet einen Container neu. Eine Registry auf der Workstation prüft Anmeldungen mit htpasswd,
  aber nicht die der Nodes; andere mit einem Port nehmen Images ohne Anmeldung an. Statt des Codes aus Dockers
  Workshop läuft ein Modell.
