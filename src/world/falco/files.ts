/** Contents of /etc/falco: the most commonly used rules under their real names, and output settings. */

const CONTAINER =
  "container_id=%container.id container_name=%container.name " +
  "container_image_repository=%container.image.repository container_image_tag=%container.image.tag " +
  "k8s_pod_name=%k8s.pod.name k8s_ns_name=%k8s.ns.name";
const WHO = "user=%user.name user_uid=%user.uid user_loginuid=%user.loginuid process=%proc.name";
const COMMAND = "parent=%proc.pname command=%proc.cmdline terminal=%proc.tty";

const RULES = `# Rules of Kubarium's Falco: a few of those that Falco has, by the same names.
# What is changed belongs into falco_rules.local.yaml: a rule there replaces the one of its name here.

- macro: spawned_process
  condition: (evt.type in (execve, execveat))

- macro: open_write
  condition: (evt.type in (open, openat, openat2) and evt.is_open_write=true and fd.typechar='f' and fd.num>=0)

- macro: open_read
  condition: (evt.type in (open, openat, openat2) and evt.is_open_read=true and fd.typechar='f' and fd.num>=0)

- macro: container
  condition: (container.id != host)

- list: shell_binaries
  items: [ash, bash, csh, ksh, sh, tcsh, zsh, dash]

- macro: shell_procs
  condition: proc.name in (shell_binaries)

- macro: container_entrypoint
  condition: (not proc.pname exists or proc.pname in (containerd-shim, runc))

- macro: user_expected_terminal_shell_in_container_conditions
  condition: (never_true)

- macro: never_true
  condition: (evt.num=0)

- list: package_mgmt_binaries
  items: [apk, apt, apt-get, aptitude, dnf, dpkg, npm, pip, pip3, rpm, yum]

- macro: package_mgmt_procs
  condition: proc.name in (package_mgmt_binaries)

- macro: package_mgmt_ancestor_procs
  condition: proc.pname in (package_mgmt_binaries)

- macro: user_known_package_manager_in_container
  condition: (never_true)

- macro: exe_running_docker_save
  condition: (proc.name = exe and proc.pname in (dockerd, docker))

- macro: python_running_get_pip
  condition: (proc.cmdline startswith "python get-pip.py")

- macro: python_running_ms_oms
  condition: (proc.cmdline startswith "python /var/lib/waagent/")

- macro: user_known_write_below_binary_dir_activities
  condition: (never_true)

- list: sensitive_file_names
  items: [/etc/shadow, /etc/sudoers, /etc/pam.conf, /etc/security/pwquality.conf]

- macro: sensitive_files
  condition: (fd.name in (sensitive_file_names))

- macro: write_etc_common
  condition: (fd.name startswith /etc and open_write)

- macro: bin_dir
  condition: (fd.directory in (/bin, /sbin, /usr/bin, /usr/sbin))

- rule: Terminal shell in container
  desc: A shell was used as the entrypoint or exec point into a container with an attached terminal.
  condition: >
    spawned_process and container
    and shell_procs and proc.tty != 0
    and container_entrypoint
    and not user_expected_terminal_shell_in_container_conditions
  output: A shell was spawned in a container with an attached terminal | ${WHO} ${COMMAND} ${CONTAINER}
  priority: NOTICE
  tags: [maturity_stable, container, shell, mitre_execution, T1059]

- rule: Launch Package Management Process in Container
  desc: A package manager runs in a container, whose software ought to come with its image.
  condition: >
    spawned_process and container and package_mgmt_procs
    and not package_mgmt_ancestor_procs
    and not user_known_package_manager_in_container
  output: Package management process launched in container | ${WHO} ${COMMAND} ${CONTAINER}
  priority: ERROR
  tags: [maturity_sandbox, container, process, software_mgmt, mitre_persistence]

- rule: Read sensitive file untrusted
  desc: A program that has no business there reads a file with secrets.
  condition: open_read and sensitive_files
  output: Sensitive file opened for reading by non-trusted program | file=%fd.name ${WHO} ${COMMAND} ${CONTAINER}
  priority: WARNING
  tags: [maturity_stable, host, container, filesystem, mitre_credential_access, T1555]

- rule: Write below binary dir
  desc: A file is written among the programs of a system.
  condition: >
    bin_dir and open_write
    and not package_mgmt_procs
    and not exe_running_docker_save
    and not python_running_get_pip
    and not python_running_ms_oms
    and not user_known_write_below_binary_dir_activities
  output: File below a known binary directory opened for writing | file=%fd.name ${WHO} ${COMMAND} ${CONTAINER}
  priority: ERROR
  tags: [maturity_sandbox, host, container, filesystem, mitre_persistence, T1543]

- rule: Write below etc
  desc: A file below /etc is written.
  condition: write_etc_common
  output: File below /etc opened for writing | file=%fd.name ${WHO} ${COMMAND} ${CONTAINER}
  priority: ERROR
  tags: [maturity_sandbox, host, container, filesystem, mitre_persistence, T1098]
`;

const CONFIGURATION = `rules_files:
  - /etc/falco/falco_rules.yaml
  - /etc/falco/falco_rules.local.yaml
  - /etc/falco/rules.d

# Whether to watch these files, and to read them anew when they change.
watch_config_files: true

# Whether each event is a line of JSON.
json_output: false

# The least of what is told: emergency, alert, critical, error, warning, notice, informational, debug.
priority: debug

stdout_output:
  enabled: true

syslog_output:
  enabled: true

file_output:
  enabled: false
  keep_alive: false
  filename: ./events.txt
`;

export const FALCO = { rules: RULES, configuration: CONFIGURATION, own: "# Your own rules.\n" } as const;
