#include projectcontour.io/quickstart/contour.yaml
