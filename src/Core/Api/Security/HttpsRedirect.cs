using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Microsoft.AspNetCore.Connections;

namespace Microkernel.Api.Security;

/// <summary>
/// Answers a browser that asks the TLS port without TLS, as it does when somebody types only host and port.
/// </summary>
internal static class HttpsRedirect
{
    private const int HeadBytesMax = 16 << 10, HostLengthMax = 260;

    /// <summary>Answers a plain GET or HEAD; returns false, with nothing consumed, for all else.</summary>
    public static async Task<bool> TryAnswerAsync(IDuplexPipe transport)
    {
        try
        {
            while (true)
            {
                var read = await transport.Input.ReadAsync();
                var buffer = read.Buffer;
                // TLS begins with the byte 22.
                if (buffer.IsEmpty || buffer.FirstSpan is not [(byte)'G' or (byte)'H', ..])
                {
                    transport.Input.AdvanceTo(buffer.Start);
                    return false;
                }
                var head = Encoding.Latin1.GetString(buffer.Slice(0, Math.Min(buffer.Length, HeadBytesMax)).ToArray());
                transport.Input.AdvanceTo(buffer.Start, buffer.End);
                if (!head.Contains("\r\n\r\n", StringComparison.Ordinal) && head.Length < HeadBytesMax
                    && !read.IsCompleted)
                {
                    continue;
                }

                await transport.Output.WriteAsync(Encoding.ASCII.GetBytes(AnswerTo(head)));
                return true;
            }
        }
        catch (Exception e) when (e is IOException or ConnectionAbortedException)
        {
            return true;
        }
    }

    /// <summary>The console is one page; the browser itself keeps what stands behind the #.</summary>
    private static string AnswerTo(string head)
    {
        const string Name = "Host:", End = "Content-Length: 0\r\nConnection: close\r\n\r\n";
        var host = head.Split("\r\n")
            .FirstOrDefault(line => line.StartsWith(Name, StringComparison.OrdinalIgnoreCase))?[Name.Length..].Trim();
        return host is { Length: > 0 and <= HostLengthMax }
            && host.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' or ':' or '[' or ']')
            ? $"HTTP/1.1 307 Temporary Redirect\r\nLocation: https://{host}/\r\n{End}"
            : $"HTTP/1.1 400 Bad Request\r\n{End}";
    }
}
