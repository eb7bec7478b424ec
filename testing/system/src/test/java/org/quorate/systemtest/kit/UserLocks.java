package org.quorate.systemtest.kit;

import java.util.List;
import org.quorate.demo.site.Blade;

/**
 * The user {@code nobody}, who holds an flock and an fcntl lock on each of the suite's files and directories that it
 * can open. It also takes files that appear later, and waits for those that a daemon has locked. A reboot ends it.
 */
public final class UserLocks {
    private static final String NOTE = "/tmp/user-locks";
    /** Needs only perl-base. A {@code struct flock} of zeros asks for a read lock on the whole file. */
    private static final String HOLD = """
            use Fcntl qw(:DEFAULT :flock);
            my ($whole, %held) = ("\\0" x 64);
            sub take {
                my ($path) = @_;
                my @stat = lstat $path;
                return unless @stat && (-f _ || -d _);
                my ($folder, $key) = (-d _, "@stat[0, 1]");
                if (!$held{$key}) {
                    sysopen(my $file, $path, O_RDONLY | O_NONBLOCK) or return;
                    $held{$key} = $file;
                    if (!fcntl($file, F_SETLK, $whole) && (fork // 1) == 0) {
                        %held = ();
                        fcntl($file, F_SETLKW, $whole);
                        sleep 1 while (stat $file)[3];
                        exit;
                    }
                }
                flock($held{$key}, LOCK_EX | LOCK_NB) or flock($held{$key}, LOCK_SH | LOCK_NB);
                return unless $folder && opendir(my $entries, $path);
                take("$path/$_") for grep { !/^[.][.]?$/ } readdir $entries;
            }
            $SIG{CHLD} = "IGNORE";
            for (my $round = 0; ; $round++) {
                take($_) for @ARGV;
                syswrite(STDOUT, "$$\\n") if !$round;
                delete @held{grep { !(stat $held{$_})[3] } keys %held};
                select(undef, undef, undef, 0.5);
            }
            """;
    private static final String START = """
            note=$1 && : > $note || exit
            setsid setpriv --reuid=65534 --regid=65534 --clear-groups perl -e "$0" /run/cluster /var/lib/cluster \\
                /etc/cluster /var/log/cluster /run/quorate-locks /run/quorate-postgres /run/lock /usr/lib/quorate \\
                < /dev/null > $note 2> $note.err &
            until [ -s $note ]; do
                kill -s 0 $! || { cat $note.err >&2; exit 1; }
                sleep 0.05
            done
            """;

    private UserLocks() {}

    /** The command for root on a node. It returns once the locks are held. */
    public static List<String> command() {
        return List.of("sh", "-c", START, HOLD, NOTE);
    }

    /** Returns once the locks are held. The test must run as real root, since it needs a second user. */
    public static void hold(Blade node) {
        node.run(command().toArray(String[]::new)).text();
    }

    /** Ends the holder, if the node has one. */
    public static void release(Blade node) {
        node.run("sh", "-c", "[ ! -s $0 ] || kill -s KILL -- -$(cat $0); rm -f $0", NOTE).text();
    }
}
