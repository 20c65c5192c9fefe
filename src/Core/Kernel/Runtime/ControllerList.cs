using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Kernel.Runtime;

/// <summary>How long a controller lives.</summary>
internal enum ControllerScope
{
    /// <summary>As long as the core.</summary>
    Node,

    /// <summary>For one term of this node as leader. It writes through <see cref="State.LeaderWriter"/>.</summary>
    Leader,
}

/// <summary>An entry of the list of controllers.</summary>
internal sealed record ControllerEntry(Type Type, ControllerScope Scope);

/// <summary>Adds to the one list of controllers that the product and the simulation start.</summary>
internal static class ControllerList
{
    private const DynamicallyAccessedMemberTypes Constructors = DynamicallyAccessedMemberTypes.PublicConstructors;

    public static IServiceCollection AddController<[DynamicallyAccessedMembers(Constructors)] T>(
        this IServiceCollection services)
        where T : Controller =>
        services.AddSingleton<T>().AddSingleton(new ControllerEntry(typeof(T), ControllerScope.Node));

    public static IServiceCollection AddLeaderController<[DynamicallyAccessedMembers(Constructors)] T>(
        this IServiceCollection services)
        where T : Controller =>
        services.AddScoped<T>().AddSingleton(new ControllerEntry(typeof(T), ControllerScope.Leader));

    /// <summary>Makes a registered singleton available as one of its interfaces too.</summary>
    public static IServiceCollection AddAlias<TInterface, T>(this IServiceCollection services)
        where TInterface : class
        where T : class, TInterface => services.AddSingleton<TInterface>(provider => provider.GetRequiredService<T>());
}
