using System.Reflection;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Grpc.Reflection;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ServiceDescriptor = Google.Protobuf.Reflection.ServiceDescriptor;

namespace Microkernel.Core.Hosting;

/// <summary>gRPC's reflection, which also describes the details of errors, so that grpcurl can print them.</summary>
internal static class ApiReflection
{
    public static void AddApiReflection(this IServiceCollection services) => services
        .AddSingleton(provider => new ReflectionServiceImpl(NamesIn(provider), SymbolsIn(provider)))
        .AddSingleton(provider => new ReflectionV1ServiceImpl(NamesIn(provider), SymbolsIn(provider)))
        .AddGrpcReflection();

    private static IEnumerable<string> NamesIn(IServiceProvider provider) =>
        ServedBy(provider).Select(service => service.FullName);

    private static SymbolRegistry SymbolsIn(IServiceProvider provider) => SymbolRegistry.FromFiles(
    [
        .. ServedBy(provider).Select(service => service.File),
        Google.Rpc.BadRequest.Descriptor.File, V1.ForcibleRisk.Descriptor.File,
    ]);

    private static IEnumerable<ServiceDescriptor> ServedBy(IServiceProvider provider) =>
        provider.GetRequiredService<EndpointDataSource>().Endpoints
            .Select(endpoint => endpoint.Metadata.GetMetadata<GrpcMethodMetadata>()?.ServiceType).Distinct()
            .Select(type => type?.GetCustomAttribute<BindServiceMethodAttribute>()).OfType<BindServiceMethodAttribute>()
            .Select(generated => generated.BindType.GetMethod("get_Descriptor")?.Invoke(null, null))
            .OfType<ServiceDescriptor>();
}
