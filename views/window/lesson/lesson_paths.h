#pragma once

#include "views/pages/start/lesson_path_info.h"
#include "views/window/window_context.h"

#include <map>
#include <vector>

namespace lightcone::window {

/// Builds the learning paths of the start page, with the user's progress.
class LessonPaths
{
public:
    [[nodiscard]] std::vector<pages::start::LessonPathInfo> read(const WindowContext& shared);

private:
    [[nodiscard]] pages::start::ClusterThumbnail clusterOf(const QString& lesson);

    std::map<QString, pages::start::ClusterThumbnail> m_clusters; ///< keyed by lesson
};

} // namespace lightcone::window
