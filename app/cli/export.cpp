#include "app/cli/arguments.h"
#include "app/cli/load.h"
#include "engine/core/output_file.h"
#include "engine/picture/timeline/timeline_svg.h"
#include "engine/trace/formats/format.h"

#include <boost/program_options/value_semantic.hpp>

#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <sstream>

namespace lightcone::cli {

namespace {

std::string formatNames()
{
    std::string names;
    for (const auto& format : trace::formats::formats()) {
        names += std::string(format.name) + ", ";
    }
    return names + "svg";
}

Result<void> writeSvg(std::ostream& out, const session::Recording& recording,
                      const trace::formats::Excerpt& excerpt, bool light)
{
    const auto tokens = (resources() / "theme" / "tokens.json").string();
    std::ifstream in(tokens);
    std::ostringstream text;
    text << in.rdbuf();
    auto palette =
        picture::Palette::read(text.str(), light ? picture::Shade::Light : picture::Shade::Dark);
    if (!palette) {
        return Error{palette.error().message, tokens};
    }
    picture::SvgOptions options;
    options.palette = *palette;
    options.first = excerpt.first.value > 1 ? excerpt.first : EventId{};
    options.last = excerpt.last;
    options.where = excerpt.where;
    const auto svg = picture::timelineSvg(recording.trace, options);
    if (!svg) {
        return svg.error();
    }
    out << *svg;
    return {};
}

Result<void> limitToTimes(trace::formats::Excerpt& excerpt, const Options& given)
{
    if (!given.has("from") && !given.has("until")) {
        return {};
    }
    const auto from = parseDuration(given.has("from") ? given.get<std::string>("from") : "0s");
    const auto until =
        given.has("until") ? parseDuration(given.get<std::string>("until")) : Duration::max();
    if (!from || !until) {
        return fail(from ? "--until: " + until.error().message : "--from: " + from.error().message);
    }
    const auto& trace = *excerpt.trace;
    excerpt.first =
        EventId(eventAt(trace, Instant(std::max(*from, Duration::zero()) - Duration(1))).value + 1);
    excerpt.last = eventAt(trace, Instant(*until));
    if (excerpt.first > excerpt.last) {
        return fail("expected events between --from and --until, found none; the run ends at "
                    + toText(trace.size() > 0 ? trace[EventId(trace.size())].at : Instant{}));
    }
    return {};
}

Result<void> writeTo(std::ostream& out, const session::Recording& recording, const Options& given)
{
    const auto name = given.get<std::string>("to");
    const auto* format = trace::formats::findFormat(name);
    if (format == nullptr && name != "svg") {
        return fail("expected a format (" + formatNames() + "), found '" + name + "'");
    }
    trace::formats::Excerpt excerpt;
    excerpt.trace = recording.trace.get();
    excerpt.states = recording.states.get();
    auto where = whereOf(given, recording.trace);
    if (!where) {
        return where.error();
    }
    excerpt.where = std::move(*where);
    if (auto limited = limitToTimes(excerpt, given); !limited) {
        return limited;
    }
    if (format == nullptr) {
        return writeSvg(out, recording, excerpt, given.has("light"));
    }
    excerpt.tooLong = [&name](std::size_t written, std::size_t most) {
        std::cerr << fmt::format(
            "lightcone-cli export: the result has {} characters, and {} draws at most {} by "
            "default: write less with --from, --until or --where\n",
            written, name, most);
    };
    const ShownWork shown("exporting");
    excerpt.progress = shown.work();
    return format->write(excerpt, out);
}

} // namespace

int exportTrace(const Words& arguments)
{
    namespace options = boost::program_options;
    Options given("export");
    given.add()("to", options::value<std::string>(), ("the format: " + formatNames()).c_str())(
        "output,o", options::value<std::string>(), "the file to write; without it the terminal")(
        "where", options::value<std::string>(),
        "only events that match this query; svg dims the others")(
        "from", options::value<std::string>(), "only events from this time on: 200ms")(
        "until", options::value<std::string>(),
        "only events up to this time")("light", "svg with a light background");
    given.word("file");
    if (const auto status = given.parse(arguments)) {
        return *status;
    }
    if (!given.has("to")) {
        return complain("export", fail("expected --to FORMAT (" + formatNames() + ")"));
    }
    if (given.has("output") && given.has("file")) {
        const auto apart = checkNoInput(given.get<std::string>("output"), "-o",
                                        filesBehind(given.list("file").front()));
        if (!apart) {
            return complain("export", apart.error());
        }
    }
    const auto recording = loadOne(given);
    if (!recording) {
        return complain("export", recording.error());
    }
    Result<void> written;
    if (given.has("output")) {
        auto out = OutputFile::open(given.get<std::string>("output"));
        if (!out) {
            return complain("export", out.error());
        }
        written = out->finish(writeTo(out->stream(), *recording, given));
    } else {
        written = writeTo(std::cout, *recording, given);
    }
    return written ? statusOf(*recording) : complain("export", written.error());
}

} // namespace lightcone::cli
