name: diff
version: 3.14.1
description: Shows what an upgrade or a rollback would change.
modelled: diff
