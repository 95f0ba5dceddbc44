#include "engine/real/logs/json/json_files.h"

#include "engine/real/logs/input/lines.h"

#include <algorithm>

namespace lightcone::real::logs {

namespace {

using LineRanges = std::vector<std::pair<std::uint32_t, std::uint32_t>>;

void countJsonLines(const InputFile& input, std::uint32_t number, LineRanges& unread,
                    RunBuilder& builder)
{
    std::ranges::sort(unread);
    auto range = unread.begin();
    LineIterator lines(input.text);
    for (TextLine line; lines.next(line);) {
        while (range != unread.end() && range->second < line.number) {
            ++range;
        }
        if (range != unread.end() && range->first <= line.number) {
            builder.addUnparsed({number, line.number}, line.whole);
        } else {
            builder.countParsed();
        }
    }
}

} // namespace

Result<void> readJsonDocuments(const ImportJob& job, RunBuilder& builder,
                               const JsonDocumentReader& reader)
{
    JsonTree tree;
    for (std::uint32_t number = 0; number < job.inputs.size(); ++number) {
        const auto& input = job.inputs[number];
        LineRanges unread;
        std::string_view text = input.text;
        for (std::uint32_t line = 1; text.find_first_not_of(" \t\n") != std::string_view::npos;) {
            if (!job.reportProgress(number, input.text.size() - text.size())) {
                return cancelled();
            }
            const auto document = tree.read(text, line);
            if (!document && line == 1 && tree.line() > 2) {
                return Error{document.error().message, input.name, document.error().line};
            }
            text = tree.rest();
            if (!document) {
                unread.emplace_back(line, tree.line());
                text.remove_prefix(std::min(text.find('\n'), text.size()));
                text.remove_prefix(text.empty() ? 0 : 1);
                line = tree.line() + 1;
                continue;
            }
            line = tree.line();
            std::vector<Json> parts;
            reader(*document, number, parts);
            for (const auto part : parts) {
                unread.emplace_back(part.line(), part.lastLine());
            }
            if (!document->isComplete()) {
                builder.report().remarks.push_back(input.name + " ends within its JSON.");
            }
        }
        countJsonLines(input, number, unread, builder);
    }
    return {};
}

Result<std::vector<ImportedRun>> finishSingleRun(RunBuilder& builder, const ImportJob& job)
{
    auto run = builder.finish(job.finishProgress());
    if (!run) {
        return run.error();
    }
    return std::vector{std::move(*run)};
}

} // namespace lightcone::real::logs
