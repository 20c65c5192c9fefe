using System.Globalization;
using System.Text;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.Calls;

/// <summary>Texts of failed calls, as a header carries them ("Percent-Encoded" in gRPC over HTTP/2).</summary>
internal static class StatusMessage
{
    private const string Cut = "...";

    /// <summary>Ends a call with an error, in its headers or trailers.</summary>
    public static void Set(IHeaderDictionary trailers, StatusCode code, string detail)
    {
        trailers["grpc-status"] = ((int)code).ToString(CultureInfo.InvariantCulture);
        trailers["grpc-message"] = Encode(detail);
    }

    /// <summary>Encodes the percent sign and everything but printable ASCII.</summary>
    public static string Encode(string text)
    {
        var encoded = new StringBuilder(text.Length);
        foreach (var unit in Encoding.UTF8.GetBytes(text))
        {
            if (IsPlain(unit))
            {
                encoded.Append((char)unit);
            }
            else
            {
                encoded.Append(CultureInfo.InvariantCulture, $"%{unit:X2}");
            }
        }
        return encoded.ToString();
    }

    /// <summary>Cuts a text that takes more bytes when it is encoded.</summary>
    public static string Shorten(string text, int bytesMax)
    {
        var size = 0;
        var fits = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            size += IsPlain(rune.Value) ? 1 : 3 * rune.Utf8SequenceLength;
            if (size > bytesMax)
            {
                return text[..fits] + Cut;
            }

            if (size <= bytesMax - Cut.Length)
            {
                fits += rune.Utf16SequenceLength;
            }
        }
        return text;
    }

    private static bool IsPlain(int unit) => unit is >= ' ' and <= '~' and not '%';
}
