// protobufjs fails without advice if TextDecoder is missing. This file is CommonJS, because Jest runs all such modules before any ES module.
if (!('TextDecoder' in globalThis))
  throw new Error(
    "Quorate needs the global TextDecoder, which Jest's jsdom environment hides. Begin the test file with the comment /** @jest-environment node */.",
  );
