# Runs lvmlockd, and takes LVM's global lock through it while that is free, held on another node, and free again.
# Needs mount and process namespaces of its own. LVM is shown no device.
#
#   lvmlockd.sh ROOT-OF-THE-OTHER-NODE
mount -t tmpfs none /run
mount -t tmpfs none /sys/kernel
mkdir -p /run/lvm /run/lock /sys/kernel/config/dlm/cluster/spaces
echo c > /sys/kernel/config/dlm/cluster/cluster_name
export LVM_SYSTEM_DIR=/run/lvm
echo 'global { use_lvmlockd = 1 lvmlockd_lock_retries = 0 activation = 0 } devices { global_filter = ["r|.*|"] }' \
    > /run/lvm/lvm.conf

lvmlockd -f -g dlm &
until [ -S /run/lvm/lvmlockd.socket ]; do sleep 0.05; done

try() { status=0; "$@" || status=$?; }
vgchange --lock-start
try vgexport -a
echo "free: $status"
try env QUORATE_ROOT="$1" dlm_lock lvm_global GLLK vgexport -a
echo "held: $status"
try vgexport -a
echo "free: $status"
