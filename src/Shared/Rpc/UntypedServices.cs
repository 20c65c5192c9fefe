using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Rpc;

/// <summary>Serves gRPC services with a fraction of the memory that <c>MapGrpcService</c> takes.</summary>
public static class UntypedServices
{
    /// <summary>Maps a service. One instance, made now unless it is registered, answers all calls.</summary>
    /// <typeparam name="TService">Derives from the generated base.</typeparam>
    /// <param name="endpoints">Where to map it.</param>
    /// <param name="interceptor">Sees each call of this service, after the interceptors of all services.</param>
    /// <exception cref="ArgumentException">It has no generated base.</exception>
    public static void MapUntyped<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>(
        this IEndpointRouteBuilder endpoints, Interceptor? interceptor = null)
        where TService : class
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        var service = ActivatorUtilities.GetServiceOrCreateInstance<TService>(endpoints.ServiceProvider);
        Map(endpoints, service, interceptor);
    }

    private static void Map(IEndpointRouteBuilder endpoints, object service, Interceptor? interceptor)
    {
        var type = service.GetType();
        var generated = type.GetCustomAttribute<BindServiceMethodAttribute>()
            ?? throw new ArgumentException($"{type} does not derive from the base of a gRPC service", nameof(service));
        var binder = new UntypedBinder(interceptor);
        generated.BindType.GetMethods()
            .Single(method => method.Name == generated.BindMethodName && method.GetParameters().Length == 2)
            .Invoke(null, [binder, service]);
        // gRPC's reflection finds the descriptor of a service by the type that its endpoints name last.
        endpoints.MapGrpcService(binder.Build()).Add(endpoint =>
        {
            if (endpoint.Metadata.OfType<GrpcMethodMetadata>().LastOrDefault() is { } untyped)
            {
                endpoint.Metadata.Add(Describe(type, untyped.Method));
            }
        });
    }

    [UnconditionalSuppressMessage("Trimming", "IL2067", Justification = "Only its attribute is looked at.")]
    private static GrpcMethodMetadata Describe(Type service, IMethod method) => new(service, method);
}
