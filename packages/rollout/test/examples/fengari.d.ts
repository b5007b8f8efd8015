/** The part of the Lua VM that the tests use. It has no types of its own. */
declare module 'fengari' {
  type State = object;

  const fengari: {
    readonly to_luastring: (text: string) => Uint8Array;
    readonly lauxlib: {
      readonly luaL_newstate: () => State;
      readonly luaL_dostring: (state: State, code: Uint8Array) => number;
    };
    readonly lualib: { readonly luaL_openlibs: (state: State) => void };
    readonly lua: {
      readonly lua_getfield: (state: State, index: number, name: Uint8Array) => number;
      readonly lua_tojsstring: (state: State, index: number) => string;
    };
  };
  export default fengari;
}
