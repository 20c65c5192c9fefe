using Grpc.Core;

namespace Microkernel.Api.Services;

/// <summary>Translates errors of the store into errors of this API.</summary>
internal static class StoreErrors
{
    /// <exception cref="RpcException">UNAVAILABLE where there is no quorum or no leader; else as the store
    /// says.</exception>
    public static async Task<T> TranslateAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
        {
            throw new RpcException(new Status(StatusCode.Unavailable,
                $"no quorum, or no leader now ({e.Status.Detail}): try again; 'mkctl status' shows more"));
        }
    }
}
