package org.quorate.conga.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the argument of {@code -p}. */
public final class PortNumber implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
        if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > 65_535) {
            throw new TypeConversionException("the port must be a number from 1 to 65535");
        }
        return Integer.valueOf(text);
    }
}
