package org.quorate.systemtest.kit;

/** Scripts that let the blades of a site reach each other by ssh. */
public final class BladeSsh {
    /** The nodes see neither this host's keys nor its settings. */
    public static final String START = """
            set -e
            mount -t tmpfs -o mode=700 root /root
            mount -t tmpfs -o mode=755 ssh /etc/ssh
            mkdir -p /run/sshd /root/.ssh
            key=/srv/shared/ssh_key
            [ -e $key ] || ssh-keygen -q -t ed25519 -N '' -f $key
            cp -p $key /root/.ssh/id_ed25519
            cp $key.pub /root/.ssh/authorized_keys
            echo "* $(cat $key.pub)" > /root/.ssh/known_hosts
            /usr/sbin/sshd -f /dev/null -h $key -o UsePAM=no -o KexAlgorithms=curve25519-sha256""";
    /** The same, now and at each boot. */
    public static final String ENABLE = "cat > /etc/start-ssh <<'END'\n" + START
            + "\nEND\nsed -i '1a sh /etc/start-ssh' /etc/init.d/cluster.sh; sh /etc/start-ssh";

    private BladeSsh() {}
}
