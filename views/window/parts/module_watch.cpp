#include "views/window/parts/module_watch.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"

#include <QFileInfo>
#include <QStringList>

#include <algorithm>

namespace lightcone::window {

namespace {

QString titleOfModule(const std::string& name)
{
    return name == "find"      ? ModuleWatch::tr("search")
        : name == "cluster"    ? ModuleWatch::tr("real nodes")
        : name == "experiment" ? ModuleWatch::tr("experiments")
        : name == "web"        ? ModuleWatch::tr("web pages and slides")
        : name == "logs"       ? ModuleWatch::tr("log import")
        : name == "programs"   ? ModuleWatch::tr("your programs")
        : name == "systems"    ? ModuleWatch::tr("real systems")
                               : q(name).remove(QStringLiteral("protocol_")).replace(u'_', u' ');
}

/// Returns an error message if the background build of installer/run has failed, and otherwise an
/// empty string. On failure, that script creates the file named by LIGHTCONE_BUILD_FAILED.
QString buildFailure()
{
    const auto file = qEnvironmentVariable("LIGHTCONE_BUILD_FAILED");
    return file.isEmpty() || !QFileInfo::exists(file)
        ? QString()
        : ModuleWatch::tr("A Lightcone module could not be built; see build/programs.log.");
}

} // namespace

ModuleWatch::ModuleWatch(QObject* parent)
    : QObject(parent)
{
    modules::refresh();
    m_missing = modules::unbuiltModules();
    connect(&m_timer, &QTimer::timeout, this, [this] {
        modules::refresh();
        const bool failed = !buildFailure().isEmpty();
        if (auto now = modules::unbuiltModules(); now != m_missing || failed != m_failed) {
            m_missing = std::move(now);
            m_failed = failed;
            emit changed();
        }
        if (m_missing.empty()) {
            m_timer.stop();
        }
    });
    if (!m_missing.empty()) {
        m_timer.start(500);
    }
}

QString ModuleWatch::missingText()
{
    QStringList titles;
    for (const auto& name : modules::unbuiltModules()) {
        titles << titleOfModule(name);
    }
    if (titles.isEmpty()) {
        return {};
    }
    if (const auto failure = buildFailure(); !failure.isEmpty()) {
        return failure;
    }
    return tr("Not built yet: %1. Each module loads automatically once installer/run has built it.")
        .arg(titles.join(QStringLiteral(", ")));
}

QString ModuleWatch::whyUnavailable(const char* module)
{
    const auto loaded = modules::load(module, "lightconeModule");
    if (loaded) {
        return {};
    }
    if (!std::ranges::contains(modules::unbuiltModules(), module)) {
        return common::run::errorText(loaded.error());
    }
    if (const auto failure = buildFailure(); !failure.isEmpty()) {
        return failure;
    }
    return tr("This feature needs a module that is not built yet: %1. Try again when installer/run "
              "has built it.")
        .arg(titleOfModule(module));
}

} // namespace lightcone::window
