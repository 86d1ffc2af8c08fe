import { createHash } from 'node:crypto';
import { createReadStream, existsSync, fstatSync, read, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { readJsonFile } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { badLine, readJsonLines } from './read-lines.ts';

/** One input of JSON lines. */
export interface Source {
  readonly name: string;
  readonly open: () => AsyncIterable<Buffer>;
  /** Reads the input without using it up. Absent for a pipe, and where a checksum has shown that it is complete. */
  readonly preview?: (() => AsyncIterable<Buffer>) | undefined;
  /** The number of items that a manifest promises. */
  readonly itemCount?: number;
}

type Fields = Readonly<Record<string, unknown>>;

const summaryName = 'manifest-summary.json';

/** Returns what `--file` names: stdin, a file, or the data files of one of DynamoDB's exports to S3, whose checksums are verified first. */
export async function sourcesOf(path: string | undefined): Promise<readonly Source[]> {
  if (path === undefined) {
    if (process.stdin.isTTY)
      throw new CommandError('E_FLAG_MISSING', '--file is missing. Give it, or send the items to stdin.', 64);
    return [{ name: 'stdin', open: () => process.stdin, preview: fstatSync(0).isFile() ? previewStdin : undefined }];
  }
  if (statSync(path).isDirectory()) return sourcesOfExport(path);
  if (/^manifest-(?:summary|files)\.json$/u.test(basename(path))) return sourcesOfExport(dirname(path));
  const source = fileSource(path);
  return [{ ...source, preview: statSync(path).isFile() ? source.open : undefined }];
}

/** Reads at explicit positions, which leaves that of stdin unchanged. A stream would close stdin if its reader stopped early. */
async function* previewStdin(): AsyncIterable<Buffer> {
  for (let position = 0; ;) {
    const { buffer, bytesRead } = await promisify(read)(0, { buffer: Buffer.alloc(65_536), position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

function fileSource(path: string): Source {
  return { name: path, open: () => createReadStream(path) };
}

async function sourcesOfExport(folder: string): Promise<Source[]> {
  const summaryPath = join(folder, summaryName);
  if (!existsSync(summaryPath))
    throw new CommandError(
      'E_BACKUP_FILE',
      `${folder} has no ${summaryName}. Give the folder AWSDynamoDB/EXPORT_ID of a finished export.`,
      74,
    );
  const file = readJsonFile(summaryPath);
  if ('problem' in file) throw damaged(`${summaryPath} ${file.problem}`);
  const { outputFormat, itemCount } = (file.value ?? {}) as Fields;
  if (outputFormat !== 'DYNAMODB_JSON')
    throw new CommandError(
      'E_FORMAT',
      `${summaryPath} has the outputFormat ${String(outputFormat)}, which is not supported. Export the table as DYNAMODB_JSON.`,
      65,
    );
  const manifest = fileSource(join(folder, 'manifest-files.json'));
  const sources: Source[] = [];
  for await (const { json, line } of readJsonLines(manifest.name, manifest.open())) {
    const { dataFileS3Key: key, md5Checksum, itemCount: count } = (json ?? {}) as Fields;
    if (typeof key !== 'string' || typeof md5Checksum !== 'string' || typeof count !== 'number')
      throw badLine(manifest.name, line, 'it must have dataFileS3Key, md5Checksum and itemCount');
    sources.push({ ...(await verifiedFile(folder, basename(key), md5Checksum)), itemCount: count });
  }
  const total = sources.reduce((sum, source) => sum + (source.itemCount ?? 0), 0);
  if (total !== itemCount) throw damaged(`${manifest.name} lists ${total} items, but ${summaryName} has ${String(itemCount)}`);
  return sources;
}

async function verifiedFile(folder: string, name: string, checksum: string): Promise<Source> {
  // Incremental exports share one folder of data files, beside their own folders.
  const paths = [join(folder, 'data', name), join(folder, '..', 'data', name)];
  const path = paths.find((candidate) => existsSync(candidate));
  if (path === undefined) throw damaged(`a data file is missing: there is neither ${paths.join(' nor ')}`);
  const source = fileSource(path);
  const hash = createHash('md5');
  for await (const chunk of source.open()) hash.update(chunk);
  if (hash.digest('base64') !== checksum) throw damaged(`${path} does not have the checksum that the manifest gives`);
  return source;
}

export function damaged(problem: string): CommandError {
  return new CommandError('E_BACKUP_DAMAGED', `${problem}. Copy the export again.`, 65);
}
