#include "views/window/parts/ui_scaler.h"

#include <QScreen>

#include <algorithm>
#include <cmath>
#include <dlfcn.h>

namespace lightcone::window {
namespace {

constexpr QSizeF minScreenSize(960, 540);
constexpr QSizeF minPresentationSize(840, 500);

/// Returns QHighDpiScaling::setGlobalFactor(double), which applies QT_SCALE_FACTOR. Qt has no
/// public way to change that factor, and its private headers would tie the program to one build of
/// Qt. The mangled name includes the parameter type. If Qt lacks the symbol, this returns nullptr
/// and the scale stays unchanged.
auto globalFactorSetter()
{
    return reinterpret_cast<void (*)(double)>(
        dlsym(RTLD_DEFAULT, "_ZN15QHighDpiScaling15setGlobalFactorEd"));
}

/// Returns the largest scale factor at which the screen still measures at least `minSize`. The
/// factor is a multiple of the step, and at least 1.
double maxFactorFor(const QScreen& screen, QSizeF minSize, double currentFactor)
{
    if (globalFactorSetter() == nullptr) {
        return currentFactor;
    }
    // Add one pixel, because Qt has rounded the screen size.
    const auto room = QSizeF(screen.size() + QSize(1, 1)) * currentFactor;
    const auto max = std::min(room.width() / minSize.width(), room.height() / minSize.height());
    return std::max(1.0, std::floor(max / UiScaler::step) * UiScaler::step);
}

} // namespace

double UiScaler::nearestFactor(double requested, const QScreen& screen) const
{
    return std::clamp(std::round(requested / step) * step, 1.0,
                      maxFactorFor(screen, minScreenSize, m_factor));
}

double UiScaler::presentationFactor(const QScreen& screen) const
{
    return maxFactorFor(screen, minPresentationSize, m_factor);
}

void UiScaler::setFactor(double factor)
{
    const auto setGlobalFactor = globalFactorSetter();
    if (factor == m_factor || setGlobalFactor == nullptr) {
        return;
    }
    m_factor = factor;
    const auto given = qEnvironmentVariable("QT_SCALE_FACTOR").toDouble();
    // Suppress Qt's warning about changing the factor while windows exist.
    const auto handler =
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString&) { });
    setGlobalFactor(factor * (given > 0 ? given : 1));
    qInstallMessageHandler(handler);
}

} // namespace lightcone::window
