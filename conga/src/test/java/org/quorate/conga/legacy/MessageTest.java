package org.quorate.conga.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MessageTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    private static final String VALID = """
            <?xml version="1.0"?><ricci version="1.0" function="process_batch"><batch><module name="cluster">
            <request sequence="1"><function_call name="f"><var name="sets"><set name="a"/></var>
            <var name="cluster.conf"><cluster name="c"><!-- x --></cluster></var>
            </function_call></request></module></batch></ricci>""";
    private static final List<String> INSERTS = List.of("", "<", ">", "\"", "&", "&#0;", "\0", "é", "text", "<var/>",
            "<module/>", "<request/>", "<batch/>", "<name/>", "<value><a/></value>", "<![CDATA[", "<!--", " a:b='c'",
            "<name xmlns:i='http://www.w3.org/2001/XMLSchema-instance' i:nil='true'/>");

    @Test
    void damagedMessageIsReadOrRefusedWithoutAnException() {
        var random = new Random(FIRST_SEED + 1);
        var readable = new ArrayList<Boolean>();
        for (int round = 0; round < 3000; round++) {
            var text = new StringBuilder(VALID);
            int at = random.nextInt(text.length());
            text.insert(random.nextBoolean() ? at : text.indexOf(">", at) + 1,
                    INSERTS.get(random.nextInt(INSERTS.size())));
            text.delete(at, at + random.nextInt(2) * random.nextInt(20));
            assertThatCode(() -> {
                var end = new MessageEnd();
                text.chars().forEach(next -> end.accept((char) next));
                readable.add(Message.read(text.toString().getBytes(UTF_8)).flatMap(Message::calls).isPresent());
            }).as("%s", text).doesNotThrowAnyException();
        }
        assertThat(readable).contains(true, false);
    }
}
