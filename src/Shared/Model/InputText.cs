using System.Text;

namespace Microkernel.Model;

/// <summary>Reads the text of a file or of standard input: strictly, and no further than a limit.</summary>
public static class InputText
{
    /// <summary>Since it has a byte order mark, a reader skips one.</summary>
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Reads a stream to its end.</summary>
    /// <param name="stream">It stays open.</param>
    /// <param name="name">What messages call it.</param>
    /// <param name="charactersMax">The longest text that is accepted.</param>
    /// <exception cref="BadInputException">It is not UTF-8, or is too long.</exception>
    public static string Read(Stream stream, string name, int charactersMax) =>
        ReadUntil(end: -1, stream, name, charactersMax);

    /// <summary>Reads the only line of an input that stays open, such as a terminal.</summary>
    /// <inheritdoc cref="Read"/>
    public static string ReadLine(Stream stream, string name, int charactersMax) =>
        ReadUntil('\n', stream, name, charactersMax);

    /// <summary>Reads all lines, without their endings and without the empty lines at the end.</summary>
    /// <inheritdoc cref="Read"/>
    public static string[] ReadLines(Stream stream, string name, int charactersMax) =>
        Read(stream, name, charactersMax).TrimEnd('\r', '\n') switch
        {
            "" => [],
            var text when text.Contains('\0', StringComparison.Ordinal) =>
                throw new BadInputException(name, "Not UTF-8 text: it contains a NUL, as UTF-16 and binary files do"),
            var text => text.Split(["\r\n", "\n", "\r"], StringSplitOptions.None),
        };

    private static string ReadUntil(int end, Stream stream, string name, int charactersMax)
    {
        using var reader = new StreamReader(stream, Utf8, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        var text = new StringBuilder();
        try
        {
            for (int next; (next = reader.Read()) >= 0 && next != end;)
            {
                if (text.Append((char)next).Length > charactersMax)
                {
                    throw new BadInputException(name, $"The text is longer than {charactersMax} characters");
                }
            }
        }
        catch (DecoderFallbackException)
        {
            // The exception's own message quotes bytes, which may be those of a password.
            throw new BadInputException(name, "Not UTF-8 text: convert it with iconv, or unpack a compressed file");
        }

        return text.ToString();
    }
}
