package org.quorate.tools.ccs.edit;

import java.io.PrintStream;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;

/** The commands for shared scripts, addresses and file systems. */
final class ResourceEdits {
    private static final String RESOURCES = "rm/resources";

    private final PrintStream out;

    private ResourceEdits(PrintStream out) {
        this.out = out;
    }

    static void add(Map<String, Edits.Edit> edits, PrintStream out) {
        ResourceEdits resources = new ResourceEdits(out);
        edits.put("lsscript", Edits.Edit.shows(resources::listScripts));
        edits.put("addscript", Edits.Edit.changes("<name> <path>", 2, ResourceEdits::addScript).explained("""
                  The script must exist on each node and support start, stop and status, like an init script."""));
        edits.put("delscript", Edits.Edit.changes("<name>", 1,
                (file, options) -> delete(file, options, "script", "name", "Script")));
        edits.put("lsip", Edits.Edit.shows(resources::listAddresses));
        edits.put("addip", Edits.Edit.changes("<address>", 1, ResourceEdits::addAddress).explained("""
                  The address may have a prefix length, as in 192.0.2.10/24. The resource fails if the node loses
                  its link."""));
        edits.put("delip", Edits.Edit.changes("<address>", 1,
                (file, options) -> delete(file, options, "ip", "address", "IP")));
        edits.put("lsfs", Edits.Edit.shows(resources::listFileSystems));
        edits.put("addfs", Edits.Edit.changes("[-t <type>] [-p <mount options>] [-k] [-u] [-s] <name> <device> "
                + "<mount point>", 3, ResourceEdits::addFileSystem)
                .with("t:p:kus", "type=t", "options=p", "force_fsck=k", "force_unmount=u", "self_fence=s")
                .explained("""
                          -t, --type <type>         the file system type; default: as detected, or else ext3
                          -p, --options <options>   mount options, such as noatime,discard
                          -k, --force_fsck          check the file system before it is mounted
                          -u, --force_unmount       kill processes that prevent unmounting
                          -s, --self_fence          reboot the node if it cannot be unmounted"""));
        edits.put("delfs", Edits.Edit.changes("<name>", 1,
                (file, options) -> delete(file, options, "fs", "name", "fs")));
    }

    private void listScripts(ConfFile file, EditOptions options) throws Refusal {
        out.println("Name             Path");
        shared(file, "script").forEach(script -> out.println(String.format("%-16s %s", script.attribute("name", ""),
                script.attribute("file", ""))));
    }

    private static void addScript(ConfFile file, EditOptions options) throws Refusal {
        String name = options.words().getFirst();
        absent(file, "script", "name", name, "Script " + name + " already exists");
        file.append(RESOURCES,
                NewElement.of("script").with("file", options.words().get(1)).with("name", name));
    }

    private void listAddresses(ConfFile file, EditOptions options) throws Refusal {
        out.println("IP");
        shared(file, "ip").forEach(ip -> out.println(ip.attribute("address", "")));
    }

    private static void addAddress(ConfFile file, EditOptions options) throws Refusal {
        String address = options.words().getFirst();
        absent(file, "ip", "address", address, "IP " + address + " already exists");
        file.append(RESOURCES, NewElement.of("ip").with("address", address).with("monitor_link", "1"));
    }

    private void listFileSystems(ConfFile file, EditOptions options) throws Refusal {
        out.println("Name             Type  FUS Device              Mountpoint");
        shared(file, "fs").forEach(fs -> out.println(String.format("%-16.16s %-5.5s %s%s%s %-19.19s %s",
                fs.attribute("name", ""), fs.attribute("fstype", ""), star(fs, "force_fsck"),
                star(fs, "force_unmount"), star(fs, "self_fence"), fs.attribute("device", ""),
                fs.attribute("mountpoint", ""))));
    }

    private static void addFileSystem(ConfFile file, EditOptions options) throws Refusal {
        String name = options.words().getFirst();
        absent(file, "fs", "name", name, "fs " + name + " already exists");
        file.append(RESOURCES, NewElement.of("fs")
                .with("device", options.words().get(1))
                .with("force_fsck", flag(options, 'k'))
                .with("force_unmount", flag(options, 'u'))
                .with("fstype", options.has('t') ? options.text('t', "")
                        : FileSystemType.on(options.words().get(1)).orElse("ext3"))
                .with("mountpoint", options.words().get(2))
                .with("name", name)
                .with("options", options.text('p', ""))
                .with("self_fence", flag(options, 's')));
    }

    private static String flag(EditOptions options, char letter) {
        return options.has(letter) ? "1" : "0";
    }

    /** How a set flag is listed. */
    static String star(Element element, String flag) {
        return switch (element.attribute(flag, "0")) {
            case "1", "yes", "on", "true" -> "*";
            default -> " ";
        };
    }

    private static Stream<Element> shared(ConfFile file, String type) throws Refusal {
        return file.section(RESOURCES).children(type);
    }

    private static void absent(ConfFile file, String type, String key, String value, String message) throws Refusal {
        if (file.find(RESOURCES, type, key, value).isPresent()) {
            throw Refusal.of(message);
        }
    }

    private static void delete(ConfFile file, EditOptions options, String type, String key, String word)
            throws Refusal {
        String name = options.words().getFirst();
        file.section(RESOURCES);
        Element resource = file.find(RESOURCES, type, key, name)
                .orElseThrow(() -> Refusal.unnamed(word + " " + name + " does not exist in " + file.name()));
        boolean used = file.root().children("rm").flatMap(rm -> rm.children().stream())
                .filter(e -> !e.name().equals("resources")).anyMatch(e -> refers(e, type, name));
        if (used) {
            throw Refusal.unnamed(word + " " + name + " is referenced in service in " + file.name()
                    + ", please remove reference first.");
        }
        file.edit().remove(resource);
    }

    private static boolean refers(Element element, String type, String name) {
        return element.name().equals(type) && element.attribute("ref", "").equals(name)
                || element.children().stream().anyMatch(child -> refers(child, type, name));
    }
}
