using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Arbiter.Protocol;

namespace Microkernel.Arbiter;

/// <summary>Answers requests for the records of a folder, over TLS.</summary>
internal sealed class ArbiterServer : IDisposable
{
    /// <summary>
    /// Connections that have shown no key yet. One more ends the oldest, so that idle ones keep no cluster out.
    /// </summary>
    public const int StrangersMax = 64;

    private static readonly TimeSpan GreetingTime = TimeSpan.FromSeconds(5), IdleTime = TimeSpan.FromMinutes(1);

    private readonly StateFolder _folder;
    private readonly TextWriter _log;
    private readonly FileStream _lock;
    private readonly X509Certificate2 _certificate;
    private readonly SslServerAuthenticationOptions _tls;
    private readonly Socket _listener;
    private readonly LinkedList<Socket> _strangers = [];
    private readonly ConcurrentDictionary<string, Lock> _turns = new();

    /// <summary>Listens from here on.</summary>
    public ArbiterServer(StateFolder folder, IPEndPoint address, TextWriter log)
    {
        (_folder, _log, _lock, _certificate) = (folder, log, folder.Lock(), folder.Certificate());
        var context = SslStreamCertificateContext.Create(_certificate, [], offline: true);
        _tls = new SslServerAuthenticationOptions { ServerCertificateContext = context, AllowTlsResume = false };
        _listener = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        if (address.Address.Equals(IPAddress.IPv6Any))
        {
            _listener.DualMode = true;
        }

        _listener.Bind(address);
        _listener.Listen();
    }

    public async Task RunAsync(CancellationToken ct)
    {
        await _log.WriteLineAsync(
            $"Serving on {_listener.LocalEndPoint}; 'microkernel-arbiter add NAME' lets a cluster in",
            CancellationToken.None);
        while (!ct.IsCancellationRequested)
        {
            try
            {
                _ = ServeAsync(Note(await _listener.AcceptAsync(ct)), ct);
            }
            catch (Exception e) when (e is SocketException { SocketErrorCode: SocketError.ConnectionAborted }
                or OperationCanceledException)
            {
                // A client has given up, or the server is to end.
            }
        }
    }

    public void Dispose()
    {
        _listener.Dispose();
        _certificate.Dispose();
        _lock.Dispose();
    }

    private Socket Note(Socket stranger)
    {
        lock (_strangers)
        {
            _strangers.AddLast(stranger);
            if (_strangers.Count > StrangersMax && _strangers.First!.Value is var oldest && _strangers.Remove(oldest))
            {
                oldest.Dispose();
            }
        }
        return stranger;
    }

    private void Forget(Socket stranger)
    {
        lock (_strangers)
        {
            _strangers.Remove(stranger);
        }
    }

    private async Task ServeAsync(Socket socket, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        try
        {
            limit.CancelAfter(GreetingTime);
            await using var stream = new SslStream(new NetworkStream(socket));
            await stream.AuthenticateAsServerAsync(_tls, limit.Token);
            var request = await Request.ReadAsync(stream, limit.Token);
            var cluster = _folder.Find(request.Key);
            while (cluster is not null && _folder.Admits(cluster, request.Key))
            {
                Forget(socket);
                limit.CancelAfter(IdleTime);
                await Carry(cluster, request).WriteAsync(stream, limit.Token);
                request = await Request.ReadAsync(stream, limit.Token);
            }
            await new Answer([], "the arbiter does not know this key").WriteAsync(stream, limit.Token);
        }
        catch (Exception e)
            when (e is IOException or AuthenticationException or OperationCanceledException or ObjectDisposedException)
        {
            // The client connects again.
        }
        catch (UnauthorizedAccessException e)
        {
            await _log.WriteLineAsync(e.Message, CancellationToken.None);
        }
        finally
        {
            Forget(socket);
            socket.Dispose();
        }
    }

    private Answer Carry(string cluster, Request request)
    {
        try
        {
            lock (_turns.GetOrAdd(cluster, _ => new Lock()))
            {
                var record = _folder.ReadRecord(cluster);
                if (request.Replacement.Length == 0 || !record.SequenceEqual(request.Expected))
                {
                    return new Answer(record);
                }

                _folder.WriteRecord(cluster, request.Replacement);
                return new Answer(request.Replacement);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _log.WriteLine($"{cluster}: {e.Message}");
            return new Answer([], $"the arbiter cannot use its disk: {e.Message}");
        }
    }
}
