package org.quorate.config;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Schema;

/**
 * The rule for values that go to another program: commands, options, settings and URLs. They can carry a credential in
 * any form, so each counts as one unless its whole form is known to be harmless.
 */
final class CommandLines {
    private static final Pattern PROGRAM_NAME = Pattern.compile("(?i).*(program|command|cmd|script|hook|userexit)");
    private static final Pattern URL_NAME = Pattern.compile("(?i).*(uri|url|url_list)");
    private static final Pattern OPTIONS_NAME = Pattern.compile("(?i).*(options|opts|_opt|args|arguments|params"
            + "|parameters|flags|cmdline|conninfo|connection|settings|hba|env|environment|extra|sql|query)");
    /** They select a machine at a fence device, whose names may have blanks. */
    private static final Set<String> PLUGS = Set.of("plug", "port");

    private static final String PATH = "/[\\w./+@-]*+";
    private static final String SWITCH = "(?i:on|off|yes|no|true|false|0|1)";
    private static final String PING_FLAGS = "(?: ++-[A-Za-z46](?: *+\\d{1,4}\\b)?+){0,9}+";
    private static final Pattern PATH_OR_SWITCH = Pattern.compile(PATH + "|" + SWITCH);
    /** A name, an address, a number or a list of those: nothing that a program would read as an option. */
    private static final Pattern ONE_WORD = Pattern.compile("-\\d++|[^\\s=;&|?$`'\"-][^\\s=;&|?$`'\"]*+");
    private static final Pattern HARMLESS_COMMAND = Pattern.compile("[a-z][a-z_.-]*+"
            + "|(?:/[a-z/]*/)?ping6?" + PING_FLAGS + " ++\\w[\\w.:-]*+" + PING_FLAGS
            + "|test (?:! )?-[a-z] " + PATH + "|\\[ (?:! )?-[a-z] " + PATH + " ]");
    private static final Pattern HARMLESS_URL =
            Pattern.compile("[a-z+]++://[\\w.%-]*+(?::\\d{1,5})?+(?:/|/system|/session)?");
    /** Options of mount(8), nfs(5), exports(5) and libpq, and a letter without a value. */
    private static final Pattern HARMLESS_OPTION = Pattern.compile("-[A-Za-z]|defaults|r[ow]|bind|hard|soft|[bf]g|tcp"
            + "|udp|all_squash|crossmnt|insecure|secure|_netdev|nofail|nouuid|inode64|localflocks|localcaching"
            + "|(?:no_?)?(?:a?sync|(?:dir|rel|strict)?atime|lazytime|exec|suid|dev|acl|user_xattr|discard|barrier|intr"
            + "|auto|users?|lock|ac|hide|(?:usr|grp|prj|[ugp])?quota|root_squash|subtree_check|wdelay)"
            + "|(?:(?:nfs)?vers|[rw]size|timeo|retrans|port|fsid|(?:anon)?[ug]id|commit|nconnect|(?:file|dir)_mode"
            + "|connect_timeout)=[\\d.]++|(?:errors|data|proto|sec|lockproto|sslmode)=[a-z_-]++[56]?[ip]?"
            + "|(?:credentials|sslrootcert|sslcert|sslkey|sslcrl)=" + PATH);
    /** PostgreSQL's own settings have no dot in their name. Of those, only these may be shown with a text. */
    private static final Pattern HARMLESS_SETTING = Pattern.compile("(?i)[a-z_]++ *+= *+'?(?:" + SWITCH
            + "|-?[\\d.]++ ?(?:[kMGT]?B|[um]?s|min|[hd])?)'?"
            + "|(?:listen_addresses|wal_level|archive_mode|synchronous_commit|huge_pages|log_statement|timezone"
            + "|shared_preload_libraries) *+= *+'?[\\w.:*/, -]*+'?");
    /** Of a line of pg_hba.conf, only the options of its method and a comment can hold a credential. */
    private static final Pattern HARMLESS_RULES = Pattern.compile("[^=#]*+");
    /** A setting such as {@code log_min_messages=warning}, whose value is an ordinary word of any log. */
    private static final Pattern CHOICE = Pattern.compile("[a-z_]++ *+= *+'?[a-z_]*+'?");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s=,;&|<>()'\"`]++");
    /** Not a word of ordinary text, a number, a path, a variable or the name of an option. */
    private static final Pattern UNUSUAL_WORD = Pattern.compile("(?![a-z_.-]*+$|[\\d.]*+$|[/$%]|--).{6,}");

    /** Their meaning is known, so that only their names can make them command lines. */
    private static final Set<String> OF_SCHEMA = Stream.of(attributes(Schema.cluster()), attributes(Schema.action()),
            Schema.ofAnyResource().stream(), Schema.types().stream().flatMap(type -> type.parameters().stream()))
            .flatMap(rules -> rules).map(AttributeRule::name).collect(Collectors.toUnmodifiableSet());

    private CommandLines() {}

    private static Stream<AttributeRule> attributes(ElementRule element) {
        return Stream.concat(element.attributes().stream(),
                element.children().stream().flatMap(CommandLines::attributes));
    }

    /** Whether the name alone says that its values go to another program. */
    static boolean isNamed(String attribute) {
        return OPTIONS_NAME.matcher(attribute).matches() || PROGRAM_NAME.matcher(attribute).matches()
                || URL_NAME.matcher(attribute).matches();
    }

    /** Whether a value is no command line, or one of a form that has no room for a credential. */
    static boolean isHarmless(String attribute, String value) {
        String text = value.strip();
        if (text.isEmpty() || PATH_OR_SWITCH.matcher(text).matches()) {
            return true;
        } else if (attribute.equals("settings")) {
            return settings(text).stream().allMatch(HARMLESS_SETTING.asMatchPredicate());
        } else if (attribute.equals("hba")) {
            return HARMLESS_RULES.matcher(text).matches();
        } else if (PROGRAM_NAME.matcher(attribute).matches()) {
            return HARMLESS_COMMAND.matcher(text).matches();
        } else if (URL_NAME.matcher(attribute).matches()) {
            return Stream.of(text.split("\\s++")).allMatch(HARMLESS_URL.asMatchPredicate());
        } else if (OPTIONS_NAME.matcher(attribute).matches()) {
            return Stream.of(text.split("[,\\s]++")).allMatch(HARMLESS_OPTION.asMatchPredicate());
        }
        // Any other parameter of an agent may be a command line under whatever name.
        return OF_SCHEMA.contains(attribute) || PLUGS.contains(attribute) || ONE_WORD.matcher(text).matches();
    }

    /** What a program may quote by itself: the value of one setting, or a word that could be the credential. */
    static Stream<String> parts(String attribute, String value) {
        var values = !attribute.equals("settings") ? List.of(value)
                : settings(value).stream()
                        .filter(HARMLESS_SETTING.asMatchPredicate().or(CHOICE.asMatchPredicate()).negate())
                        .map(line -> line.replaceFirst("^[\\w.]*+[\\s=]*+", "").replaceFirst("(?s)^'(.*)'$", "$1")
                                .replace("''", "'")).toList();
        return Stream.concat(values.stream(),
                values.stream().flatMap(BETWEEN_WORDS::splitAsStream).filter(UNUSUAL_WORD.asMatchPredicate()));
    }

    private static List<String> settings(String value) {
        return SharedSettings.parse(value, "").settings();
    }
}
