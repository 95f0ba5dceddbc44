#include "engine/session/sources/source.h"

#include "engine/trace/formats/lightcone_file.h"

namespace lightcone::session {

StatePtr SourceView::stateAt(EventId event, const IsStale&) const
{
    return states ? std::make_shared<const trace::ClusterState>(states->at(event)) : nullptr;
}

Result<std::string> SourceView::normalizeAct(std::string_view line) const
{
    const auto planned = readAct(*plan, line);
    return planned ? Result<std::string>(boost::system::in_place_value, planned->text)
                   : planned.error();
}

Result<void> SourceView::save(const std::string& path, const Progress& progress) const
{
    return write(path, progress, std::nullopt);
}

SourcePtr SourceView::createSibling(const std::string&) const
{
    return nullptr;
}

Result<void> SourceView::write(const std::string& path, const Progress& progress,
                               std::optional<std::string> scenario) const
{
    return trace::formats::saveLightcone(
        path, *trace, last,
        {states.get(), std::move(scenario), {progress.report, progress.cancelled}});
}

Result<Source::Fork> Source::fork(EventId, const std::string&, const std::string&) const
{
    return fail("this run cannot be branched");
}

} // namespace lightcone::session
