using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Microkernel.EtcdGateway;

/// <summary>Reads and writes messages in the JSON of etcd 3.5.</summary>
internal static class JsonMessages
{
    // Patroni sends a field of its own, "retry".
    private static readonly JsonParser Parser = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    private static readonly JsonFormatter Formatter =
        new(JsonFormatter.Settings.Default.WithPreserveProtoFieldNames(true));

    /// <exception cref="RpcException">INVALID_ARGUMENT: the body is too large, or no such message.</exception>
    public static async Task<T> ReadAsync<T>(HttpContext http)
        where T : IMessage, new()
    {
        try
        {
            using var body = new StreamReader(http.Request.Body);
            return Parser.Parse<T>(await body.ReadToEndAsync(http.RequestAborted));
        }
        catch (BadHttpRequestException e)
        {
            throw Error(StatusCode.InvalidArgument, e.Message);
        }
        catch (Exception e) when (e is InvalidProtocolBufferException or InvalidJsonException or FormatException)
        {
            // The parser's own message may quote a password.
            throw Error(StatusCode.InvalidArgument, $"the body is not a {typeof(T).Name} in JSON");
        }
    }

    public static string Format(IMessage message) => Formatter.Format(message);

    /// <summary>Formats one message of a stream.</summary>
    public static string FormatResult(IMessage message) => $"{{\"result\":{Format(message)}}}\n";

    public static RpcException Error(StatusCode code, string message) => new(new Status(code, message));

    public static Task WriteErrorAsync(HttpResponse response, Status status)
    {
        var code = (int)status.StatusCode;
        var httpCode = status.StatusCode switch
        {
            StatusCode.InvalidArgument or StatusCode.OutOfRange or StatusCode.FailedPrecondition => 400,
            StatusCode.Unauthenticated => 401,
            StatusCode.PermissionDenied => 403,
            StatusCode.NotFound => 404,
            StatusCode.ResourceExhausted => 429,
            StatusCode.Unimplemented => 501,
            StatusCode.Unavailable => 503,
            StatusCode.DeadlineExceeded => 504,
            _ => 500,
        };
        if (response.HasStarted)
        {
            var error = new JsonObject { ["grpc_code"] = code, ["http_code"] = httpCode, ["message"] = status.Detail };
            return response.WriteAsync(new JsonObject { ["error"] = error }.ToJsonString());
        }

        response.StatusCode = httpCode;
        return response.WriteAsync(
            new JsonObject { ["error"] = status.Detail, ["code"] = code, ["message"] = status.Detail }.ToJsonString());
    }
}
