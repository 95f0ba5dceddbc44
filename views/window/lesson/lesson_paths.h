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
    [[nodiscard]] std::vector<start::Path> read(const WindowContext& shared);

private:
    [[nodiscard]] start::Cluster clusterOf(const QString& lesson);

    std::map<QString, start::Cluster> m_clusters; ///< keyed by lesson
};

} // namespace lightcone::window
