package org.quorate.systemtest.packages;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.conga.host.Pam;
import org.quorate.conga.host.ServiceUser;
import org.quorate.system.SystemLog;

/** A program that {@link Arm64Test} runs on the emulated Java, with the installed jars. */
final class NativeCalls {
    private static final List<String> CLASSES = List.of("system.MemoryLock", "system.PosixSpawn", "system.Priority",
            "system.SystemCalls", "system.SystemLog", "cman.watchdog.ArmedDevice", "system.DirectFile",
            "system.Descriptors", "rgmanager.watch.AddressRemovals", "system.ChildProcess",
            "system.SpareThreads", "dlm.sysfs.KernelDevices", "dlm.sysfs.PortProbe", "dlm.sysfs.SocketAddresses");
    private static final int INFO = 6;

    private NativeCalls() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        if (arguments[0].equals("constants")) {
            printConstants();
        } else {
            call();
        }
    }

    /** Prints each constant as a macro for C. */
    private static void printConstants() throws ReflectiveOperationException {
        for (String name : CLASSES) {
            var type = Class.forName("org.quorate." + name);
            for (var field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    System.out.println("#define " + type.getSimpleName() + "_" + field.getName() + " "
                            + field.get(null) + "L");
                }
            }
        }
    }

    /** Makes the calls that a running node does not show. */
    private static void call() throws IOException {
        var pam = new Pam("ricci");
        System.out.println("right password: " + pam.logIn("operator1", "127.0.0.1", "right"));
        System.out.println("wrong password: " + pam.logIn("operator1", "127.0.0.1", "wrong"));
        SystemLog.open("native-calls", SystemLog.facility("local4"));
        SystemLog.write(INFO, "100% of a line");
        SystemLog.notifyReady();
        new ServiceUser(4321, 8765).become();
        Files.readAllLines(Path.of("/proc/self/status")).forEach(System.out::println);
    }
}
