#pragma once

#include "views/pages/start/path.h"
#include "views/window/window_context.h"

#include <map>
#include <vector>

namespace lightcone::window {

/// The learning paths of the start page, with what the person has finished.
class LessonPaths
{
public:
    [[nodiscard]] std::vector<pages::start::Path> read(const WindowContext& shared);

private:
    [[nodiscard]] pages::start::Cluster clusterOf(const QString& lesson);

    std::map<QString, pages::start::Cluster> m_clusters; ///< keyed by lesson
};

} // namespace lightcone::window
