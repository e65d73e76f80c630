using System.Runtime.InteropServices;
using KeraLua;

namespace DemoApp.Lab.Database.Scripts;

/// <summary>
/// Allocates for one Lua state, and fails a script's allocations beyond the limit. Allocations of our own callbacks never fail, because the
/// resulting Lua error would longjmp across managed frames.
/// </summary>
internal sealed unsafe class ScriptAllocator(long limit)
{
    private LuaAlloc? allocate;

    public long Used { get; private set; }

    /// <summary>True while script code runs; false inside our callbacks.</summary>
    public bool IsLimited { get; set; }

    /// <summary>The field keeps the delegate alive, because Lua holds only a function pointer.</summary>
    public LuaAlloc Allocate => allocate ??= Reallocate;

    private nint Reallocate(nint data, nint old, nuint oldSize, nuint size)
    {
        // For a new block, Lua passes the object's type as the old size.
        var growth = (long)size - (old == 0 ? 0 : (long)oldSize);
        if (size == 0)
        {
            NativeMemory.Free((void*)old);
            Used += growth;
            return 0;
        }

        if (growth > 0 && IsLimited && Used + growth > limit)
        {
            return 0;
        }

        var block = (nint)NativeMemory.Realloc((void*)old, size);
        Used += growth;
        return block;
    }
}
