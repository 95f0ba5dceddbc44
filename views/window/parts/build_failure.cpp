#include "views/window/parts/build_failure.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace lightcone::window {

QString buildFailure()
{
    const auto file = qEnvironmentVariable("LIGHTCONE_BUILD_FAILED");
    return file.isEmpty() || !QFileInfo::exists(file)
        ? QString()
        : QCoreApplication::translate(
            "lightcone::window::ModuleWatch",
            "A part of Lightcone could not be built; see build/programs.log.");
}

} // namespace lightcone::window
