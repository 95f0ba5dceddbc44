#include "views/export/event_formats.h"

#include "engine/core/output_file.h"
#include "engine/query/query.h"
#include "engine/trace/formats/format.h"

#include <memory>

namespace lightcone::exporting {
namespace {

namespace formats = trace::formats;

Result<void> writeTo(const formats::Format& format, const trace::TracePtr& trace,
                     const Choice& choice, const std::string& path, const Progress& progress)
{
    formats::Excerpt excerpt;
    excerpt.trace = trace.get();
    excerpt.states = choice.states.get();
    excerpt.first = choice.first;
    excerpt.last = choice.last;
    excerpt.progress.report = progress.report;
    excerpt.progress.cancelled = progress.cancelled;
    excerpt.tooLong = choice.tooLong;
    auto where = whereOf(choice.question, trace);
    if (!where) {
        return where.error();
    }
    excerpt.where = std::move(*where);
    auto out = OutputFile::open(path);
    if (!out) {
        return out.error();
    }
    return out->finish(format.write(excerpt, out->stream()));
}

} // namespace

Result<Where> whereOf(const std::string& text, const trace::TracePtr& trace)
{
    if (text.empty()) {
        return Where();
    }
    const auto context = query::Context::of(trace->about(), query::Scope::Events);
    const auto question = query::Query::parse(text, context);
    if (!question) {
        return question.error();
    }
    // The filter reads the trace in order because the query may refer to earlier events. The
    // answers are kept because a format may ask about an event more than once.
    struct Judged
    {
        query::EventFilter filter;
        std::vector<bool> answers;
    };
    auto judged = std::make_shared<Judged>(Judged{query::EventFilter(*question, trace), {}});
    while (question->mayFail() && judged->answers.size() < trace->size()) {
        judged->answers.push_back(judged->filter.next()); // find errors before writing the file
    }
    if (const auto& problem = judged->filter.problem()) {
        return *problem;
    }
    return Where([judged](EventId id, const trace::Event&) {
        while (judged->answers.size() < id.value) {
            judged->answers.push_back(judged->filter.next());
        }
        return static_cast<bool>(judged->answers[id.value - 1]);
    });
}

std::vector<Format> eventFormats()
{
    std::vector<Format> list;
    for (const auto& format : formats::formats()) {
        Format entry;
        entry.title =
            QString::fromUtf8(format.name.data(), static_cast<qsizetype>(format.name.size()));
        entry.ending = QString::fromUtf8(format.extension.data(),
                                         static_cast<qsizetype>(format.extension.size()));
        entry.text =
            QString::fromUtf8(format.text.data(), static_cast<qsizetype>(format.text.size()));
        entry.write = [&format](const trace::TracePtr& trace, const Choice& choice,
                                const std::string& path, const Progress& progress) {
            return writeTo(format, trace, choice, path, progress);
        };
        list.push_back(std::move(entry));
    }
    return list;
}

} // namespace lightcone::exporting
