using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Architecture;

/// <summary>
/// The task of a batch's command completes only if the command is queued before <see cref="IBatch.Execute"/>, and awaited after it. So an
/// async method may use only a batch that it has created itself, and must execute it before it awaits anything. A method that adds commands
/// to its caller's batch is a plain one that returns their tasks.
/// </summary>
public sealed class BatchRuleTests
{
    [Fact]
    public void AsyncMethod_OfTheApplication_CannotHangOnABatch() => Assert.Empty(FindOffenders(typeof(Program)));

    [Fact]
    public void Rule_OnExamples_FindsEachWayToHang() => Assert.Equal(
        [nameof(Examples.AwaitsBeforeExecuteAsync), nameof(Examples.QueuesAfterExecuteAsync), nameof(Examples.TakesABatchAsync)],
        FindOffenders(typeof(Examples)).Where(name => name.StartsWith("Examples.", StringComparison.Ordinal))
            .Select(name => name["Examples.".Length..]).Order(StringComparer.Ordinal));

    /// <summary>Reads the compiled code, where each async method or lambda is a type whose MoveNext has its statements in order.</summary>
    private static string[] FindOffenders(Type inAssembly)
    {
        using var module = ModuleDefinition.ReadModule(inAssembly.Assembly.Location);
        return
        [
            .. from type in module.GetTypes()
               where type.Interfaces.Any(implemented => implemented.InterfaceType.Name == nameof(IAsyncStateMachine))
               where CanHang(type.Methods.Single(method => method.Name == nameof(IAsyncStateMachine.MoveNext)).Body)
               select $"{type.DeclaringType.Name}.{type.Name[1..type.Name.LastIndexOf('>')]}",
        ];
    }

    private static bool CanHang(MethodBody body)
    {
        body.SimplifyMacros();
        var isQueueing = false;
        foreach (var instruction in body.Instructions)
        {
            switch (instruction.Operand)
            {
                case MethodReference { Name: nameof(IDatabase.CreateBatch) }:
                    isQueueing = true;
                    break;
                case MethodReference { Name: nameof(IBatch.Execute), DeclaringType.Name: nameof(IBatch) }:
                    isQueueing = false;
                    break;
                case MethodReference { Name: nameof(Task.GetAwaiter) } when isQueueing:
                    return true;
                case FieldReference field when instruction.OpCode == OpCodes.Ldfld && MayBeABatch(field.FieldType) && !isQueueing:
                    return true;
                case VariableReference local when instruction.OpCode == OpCodes.Ldloc && MayBeABatch(local.VariableType) && !isQueueing:
                    return true;
            }
        }
        return isQueueing;
    }

    private static bool MayBeABatch(TypeReference type) => type.Name is nameof(IBatch) or nameof(IDatabaseAsync);

#pragma warning disable SER305 // The examples hang on purpose, and never run.
    private static class Examples
    {
        public static async Task IsSoundAsync(IDatabase database)
        {
            var batch = database.CreateBatch();
            var ping = batch.PingAsync();
            batch.Execute();
            await ping;
        }

        public static async Task AwaitsBeforeExecuteAsync(IDatabase database)
        {
            var batch = database.CreateBatch();
            await batch.PingAsync();
            batch.Execute();
        }

        public static async Task QueuesAfterExecuteAsync(IDatabase database)
        {
            var batch = database.CreateBatch();
            var ping = batch.PingAsync();
            batch.Execute();
            await ping;
            await batch.PingAsync();
        }

        public static async Task TakesABatchAsync(IBatch batch) => await batch.PingAsync();
    }
#pragma warning restore SER305
}
