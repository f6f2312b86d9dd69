/** Which programs and files a real image may have although its model does not. */
import { parseImageReference } from "../../../shared/kubernetes/image-reference";

/** BusyBox applets, C library tools and shell built-ins of the busybox and alpine images that may lack a model. */
const UNMODELLED_APPLETS: ReadonlySet<string> = new Set(
  `[[ acpid add-shell adjtimex arping ascii base32 beep blkdiscard blkid blockdev bootchartd brctl bunzip2
  busybox bzcat bzip2 cal chat chattr chpasswd chpst chrt chvt cksum conspy cpio crc32 crond crontab
  cryptpw cttyhack dc deallocvt delgroup deluser depmod devmem dhcprelay dnsd dnsdomainname dos2unix dpkg
  dpkg-deb dumpkmap dumpleases ed eject envdir envuidgid ether-wake expand factor fakeidentd fatattr fbset
  fbsplash fdflush fdformat fdisk fgconsole fgrep findfs freeramdisk fsck fsck.minix fsfreeze fstrim fsync
  ftpd ftpget ftpput fuser getopt getty halt hd hdparm hexedit hostid hush hwclock i2cdetect i2cdump i2cget
  i2cset i2ctransfer ifdown ifenslave ifplugd ifup inetd init insmod iostat ipaddr ipcalc ipcrm ipcs iplink
  ipneigh iproute iprule iptunnel kbd_mode klogd last link linux32 linux64 linuxrc loadfont loadkmap logger
  login logname logread losetup lpd lpq lpr lsattr lsmod lsof lspci lsscsi lsusb lzcat lzma lzop makedevs
  makemime man mdev mesg microcom mim mkdosfs mke2fs mkfifo mkfs.ext2 mkfs.minix mkfs.vfat mknod mkpasswd
  mkswap modinfo modprobe mpstat mt nameif nanddump nandwrite nbd-client nmeter nologin ntpd openvt
  partprobe passwd patch ping6 pipe_progress pivot_root pmap popmaildir poweroff powertop pscan pstree pwdx
  raidautorun rdate rdev readahead readprofile reboot reformime remove-shell renice reset resize resume
  rmmod rpm rpm2cpio rtcwake run-init run-parts runlevel runsv runsvdir rx script scriptreplay seedrng
  sendmail setarch setconsole setfattr setfont setkeycodes setlogcons setpriv setserial setuidgid sha3sum
  showkey shred slattach smemcap softlimit split ssl_client start-stop-daemon stty sulogin sum sv svc
  svlogd svok swapoff swapon switch_root syslogd taskset tc tcpsvd telnetd tftp tftpd time traceroute
  traceroute6 tree ts tsort ttysize tunctl ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol
  ubiupdatevol udhcpc udhcpc6 udhcpd udpsvd uevent umount unexpand unix2dos unlzma unshare unxz unzip users
  uudecode uuencode vconfig vlock volname w wall watchdog who whois xz xzcat zcip getconf getfattr iconv
  inotifyd ldconfig ldd scanelf bg fg times ulimit umask`.split(/\s+/),
);

/** Images whose programs are all known: those of the model, and the list above. */
const MINIMAL_IMAGE =
  /^(?:docker\.io\/(?:library\/(?:busybox|alpine)|kubarium\/.+)|registry\.k8s\.io\/busybox)$/;
const PROGRAM_FOLDER = /^\/(?:usr\/)?s?bin\//;
/** Paths that any container has, and that are only partly modelled. */
const SYSTEM_PATH = /^\/(?:proc|sys|dev|s?bin|lib|usr\/(?:s?bin|lib)|etc\/(?:ssl|apk))(?:\/|$)/;
/** Paths at which images install their software. */
const SOFTWARE_PATH = /^\/(?:(?:etc|home|opt|usr|var)(?:\/|$)|(?:docker-)?entrypoint)/;

const isMinimal = (image: string): boolean =>
  MINIMAL_IMAGE.test(parseImageReference(image)?.repository ?? "");

/** Only considers the standard program folders. A name with a space is a command line that was not split. */
export function mayHaveProgram(image: string, program: string): boolean {
  const name = program.replace(PROGRAM_FOLDER, "");
  return isMinimal(image) ? UNMODELLED_APPLETS.has(name) : /^[^\s/-][^\s/]*$/.test(name);
}

export const isInProgramFolder = (path: string): boolean => PROGRAM_FOLDER.test(path);

export const mayHaveFile = (image: string, path: string): boolean =>
  SYSTEM_PATH.test(path) || (!isMinimal(image) && SOFTWARE_PATH.test(path));
