package org.quorate.tools.admin.change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.xml.Problem;

/** The words {@code KEY=VALUE} of a command line. Messages never quote a value, which may be a password. */
public final class Settings {
    private Settings() {}

    /** Whether a word is one. */
    public static boolean isOne(String word) {
        return word.indexOf('=') >= 0;
    }

    /** The values by their keys, in the order given. */
    public static Map<String, String> parse(List<String> words) throws WrongInput {
        var settings = new LinkedHashMap<String, String>();
        for (String word : words) {
            int sign = word.indexOf('=');
            if (sign < 1) {
                throw new WrongInput("setting " + (words.indexOf(word) + 1) + " is not KEY=VALUE; put no blank"
                        + " around the sign, and quote a value that has blanks");
            }
            if (settings.put(word.substring(0, sign), word.substring(sign + 1)) != null) {
                throw new WrongInput(Problem.quoted(word.substring(0, sign)) + " is given twice");
            }
        }
        return settings;
    }
}
