echo "[INFO]  Installing flux to /usr/local/bin/flux"
