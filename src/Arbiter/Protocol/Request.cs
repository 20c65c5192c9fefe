namespace Microkernel.Arbiter.Protocol;

/// <summary>Asks for a cluster's record, and to replace it if it is the expected one.</summary>
/// <param name="Key">Says which cluster asks: <see cref="Wire.KeyOf"/>.</param>
/// <param name="Expected">The record as it was read.</param>
/// <param name="Replacement">Empty where it is only read.</param>
public sealed record Request(byte[] Key, byte[] Expected, byte[] Replacement)
{
    /// <summary>Reads one.</summary>
    /// <exception cref="IOException">The stream ends, or has something else.</exception>
    public static async Task<Request> ReadAsync(Stream stream, CancellationToken ct)
    {
        var fields = await Wire.ReadAsync(stream, 3, ct);
        return new Request(fields[0], fields[1], fields[2]);
    }

    /// <summary>Sends it.</summary>
    public Task WriteAsync(Stream stream, CancellationToken ct) =>
        Wire.WriteAsync(stream, [Key, Expected, Replacement], ct);
}
