using System.Text;

namespace Microkernel.Arbiter.Protocol;

/// <summary>The record after a request.</summary>
/// <param name="Record">Empty where there is none.</param>
/// <param name="Refusal">For people: why the request was not carried out; empty where it was.</param>
public sealed record Answer(byte[] Record, string Refusal = "")
{
    /// <summary>Reads one.</summary>
    /// <exception cref="IOException">The stream ends, or has something else.</exception>
    public static async Task<Answer> ReadAsync(Stream stream, CancellationToken ct)
    {
        var fields = await Wire.ReadAsync(stream, 2, ct);
        return new Answer(
            fields[0], string.Concat(Encoding.UTF8.GetString(fields[1]).Where(letter => !char.IsControl(letter))));
    }

    /// <summary>Sends it.</summary>
    public Task WriteAsync(Stream stream, CancellationToken ct) =>
        Wire.WriteAsync(stream, [Record, [.. Encoding.UTF8.GetBytes(Refusal).Take(Wire.RecordBytesMax)]], ct);
}
