import { fixedLeader, fixedLeaderCodec } from 'quorate-fixed-leader';

export default { core: fixedLeader, codec: fixedLeaderCodec };
