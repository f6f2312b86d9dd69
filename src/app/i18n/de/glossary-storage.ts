/** The German glossary's terms for storage and configuration. */
export const storageTerms = {
  accessMode: {
    name: "Zugriffsmodus",
    as: "",
    also: "access mode|ReadWriteOnce|ReadWriteMany|ReadOnlyMany|RWO|RWX",
    text:
      "Wie ein Volume eingehängt werden kann: ReadWriteOnce von einem Node, ReadWriteOncePod von einem " +
      "Pod, ReadOnlyMany und ReadWriteMany von mehreren Nodes.",
  },
  claim: {
    name: "PersistentVolumeClaim",
    as: "PersistentVolumeClaim|Claim",
    also: "PVC",
    text:
      "Die Bitte um Speicher einer Größe und Klasse. Ein Pod, der den Claim nennt, bekommt das Volume, das " +
      "dahinter steht.",
  },
  configMap: {
    name: "ConfigMap",
    also: "cm",
    text: "Einstellungen, die nicht im Image stehen. Pods lesen sie als Umgebungsvariablen oder als Dateien.",
  },
  csi: {
    name: "CSI",
    also: "Container Storage Interface",
    text:
      "Container Storage Interface: der Standard, mit dem Kubernetes jedes Speichersystem um Volumes bittet und " +
      "sie an Nodes hängen lässt.",
  },
  emptyDir: {
    name: "emptyDir",
    text: "Ein Volume, das leer beginnt und so lange besteht wie sein Pod.",
  },
  reclaimPolicy: {
    name: "Reclaim Policy",
    as: "",
    also: "reclaimPolicy|Retain",
    text: "Bestimmt, was mit einem PersistentVolume geschieht, nachdem sein Claim gelöscht wurde: Delete oder Retain.",
  },
  secret: {
    name: "Secret",
    text: "Bewahrt ein kleines Geheimnis für Pods auf, etwa ein Passwort. In etcd liegt es zunächst unverschlüsselt.",
  },
  storageClass: {
    name: "StorageClass",
    as: "StorageClass|StorageClasses",
    text: "Eine Art von Speicher, und wer Volumes dieser Art macht, wenn ein Claim darum bittet.",
  },
  volume: {
    name: "Volume",
    as: "Volume|PersistentVolume",
    also: "PV",
    text:
      "Ein Ordner für die Container eines Pods. Ein PersistentVolume liegt auf eigenem Speicher, etwa einer Disk " +
      "der Cloud.",
  },
  volumeAttachment: {
    name: "VolumeAttachment",
    text: "Ein API-Objekt, das einen CSI-Treiber ein Volume an einen Node anschließen lässt und das Ergebnis festhält.",
  },
} as const;
