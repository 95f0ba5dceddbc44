#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

#include <boost/json.hpp>

#include <string>

/// Episodes on the command line.
namespace lightcone::cli {

/// Formats an episode: its time and title, and below them its lines. The result ends with a
/// newline.
std::string episodeText(const explain::episodes::Episode&, const trace::RunInfo&);

boost::json::object episodeJson(const explain::episodes::Episode&, const trace::RunInfo&);
boost::json::object currentStateJson(const explain::episodes::EpisodeLog&, const trace::RunInfo&);

} // namespace lightcone::cli
