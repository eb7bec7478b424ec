package org.quorate.conga.ccs;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.quorate.conga.http.ApiException;

/** The options that change the cluster-wide sections, or any element. */
final class SettingEdits {
    private static final String NOT_FOUND = "Unable to find %s";

    private SettingEdits() {}

    static void register(Map<String, BiConsumer<Document, Arguments>> edits) {
        for (String section : List.of("quorumd", "totem", "rm", "cman", "dlm", "fence_daemon", "logging")) {
            edits.put("set" + section.replace("_", ""),
                    (doc, args) -> doc.put(doc.root(), section, Map.of(), args.pairs(0)));
        }
        edits.put("addheuristic", (doc, args) -> {
            if (args.words().isEmpty()) {
                throw ApiException.invalid("You must specify at least one option when adding a heuristic.");
            }
            doc.add(doc.root(), "quorumd/heuristic", args.pairs(0));
        });
        edits.put("rmheuristic", (doc, args) -> doc.removeMatch("quorumd/heuristic", args, 0, "heuristic:"));
        edits.put("addlogging", (doc, args) -> doc.add(doc.root(), "logging/logging_daemon", args.pairs(0)));
        edits.put("rmlogging", (doc, args) -> doc.removeMatch("logging/logging_daemon", args, 0, "logger:"));
        edits.put("setmulticast", (doc, args) -> multicast(doc, args, "cman/multicast"));
        edits.put("setaltmulticast", (doc, args) -> multicast(doc, args, "cman/altmulticast"));
        edits.put("setuidgid", SettingEdits::uidgid);
        edits.put("rmuidgid", SettingEdits::uidgid);
        edits.put("exp=", (doc, args) -> doc.add(Document.locate(doc.root(), args.optional(1).orElse(""), NOT_FOUND),
                args.word(0), args.pairs(2)));
        edits.put("exprm=", (doc, args) -> doc.remove(Document.locate(doc.root(), args.word(0), NOT_FOUND)));
    }

    private static void multicast(Document doc, Arguments args, String path) {
        if (args.words().isEmpty()) {
            Document.select(doc.root(), path, Map.of()).forEach(doc::remove);
        } else {
            var attributes = args.pairs(1);
            attributes.putFirst("addr", args.word(0));
            doc.put(doc.root(), path, Map.of(), attributes);
        }
    }

    private static void uidgid(Document doc, Arguments args) {
        if (args.words().isEmpty() || !args.words().stream().allMatch(word -> word.matches("[ug]id=.*"))) {
            throw Document.failure("Error: --%s options must be of the form uid=<uid> gid=<gid>", args.option()).get();
        }
        String uid = args.pairs(0).getOrDefault("uid", "");
        String gid = args.pairs(0).getOrDefault("gid", "");
        var present = Document.select(doc.root(), "uidgid", Map.of("uid", uid, "gid", gid));
        if (args.option().equals("rmuidgid")) {
            doc.removeAll(present, Document.failure("Error: unable to find uidgid with uid=%s, gid=%s", uid, gid));
            doc.say("Removing uid=%s, gid=%s", uid, gid);
        } else if (present.isEmpty()) {
            doc.add(doc.root(), "uidgid", args.pairs(0));
        } else {
            throw Document.failure("Error: uidgid entry already exists with uid=%s, gid=%s", uid, gid).get();
        }
    }
}
