using System.Net.Sockets;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Drills;

/// <summary>
/// A client of a service: it asks again and again on new connections, and measures the longest time without a good
/// answer.
/// </summary>
internal sealed class ClientProbe(Uri service, TimeProvider time) : IDisposable
{
    /// <summary>Requests overlap, so one that hangs does not lengthen the gap.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50), RequestTimeout = TimeSpan.FromSeconds(2);

    private readonly HttpClient _http = new(
        new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, ConnectTimeout = RequestTimeout });
    private readonly Lock _lock = new();
    private long? _lastAnswer;
    private (long Began, TimeSpan LongestGap) _seen;

    /// <summary>Reads the value of <c>--probe</c>.</summary>
    /// <exception cref="CommandFailure">It is no such address.</exception>
    public static Uri Parse(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri is { Scheme: "http" or "https" or "tcp", Port: > 0 }
            ? uri
            : throw CommandFailure.Usage("--probe", text, "http://HOST/PATH, https://HOST/PATH or tcp://HOST:PORT");

    /// <summary>Returns the longest gap, once a request that began after a moment was answered; null before.</summary>
    public TimeSpan? GapIfAnsweredSince(long moment)
    {
        lock (_lock)
        {
            return _seen.Began > moment ? _seen.LongestGap : null;
        }
    }

    /// <summary>Asks until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested)
        {
            _ = AskAsync(cancellation);
            await Task.Delay(Interval, time, CancellationToken.None);
        }
    }

    /// <summary>Asks once; returns why there was no good answer, or null.</summary>
    public async Task<string?> AskAsync(CancellationToken cancellation)
    {
        var began = time.GetTimestamp();
        using var timer = new CancellationTokenSource(RequestTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timer.Token);
        try
        {
            await RequestAsync(limit.Token);
        }
        catch (Exception e)
            when (e is HttpRequestException or SocketException or OperationCanceledException or ObjectDisposedException)
        {
            return e is OperationCanceledException
                ? $"no answer within {RequestTimeout.TotalSeconds} s"
                : e.GetBaseException().Message;
        }

        lock (_lock)
        {
            var gap = _lastAnswer is { } last ? time.GetElapsedTime(last) : TimeSpan.Zero;
            (_lastAnswer, _seen) =
                (time.GetTimestamp(), (Math.Max(began, _seen.Began), gap > _seen.LongestGap ? gap : _seen.LongestGap));
        }

        return null;
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private async Task RequestAsync(CancellationToken cancellation)
    {
        if (service.Scheme == "tcp")
        {
            using var client = new TcpClient();
            await client.ConnectAsync(service.IdnHost, service.Port, cancellation);
            return;
        }

        using var request = new HttpRequestMessage(HttpMethod.Get, service) { Headers = { ConnectionClose = true } };
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        if ((int)response.StatusCode >= 400)
        {
            throw new HttpRequestException($"it answers {(int)response.StatusCode}");
        }
    }
}
