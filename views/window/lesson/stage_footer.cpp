#include "views/window/lesson/stage_footer.h"

#include "engine/render/drawing/gauges.h"
#include "views/common/run/staged_run.h"
#include "views/common/run/stepping/manual_stepper.h"

#include <QPainter>
#include <QPointer>
#include <QToolButton>
#include <QVariantAnimation>

#include <algorithm>
#include <utility>

namespace lightcone::window {

namespace {

constexpr int stageFadeMilliseconds = 450;

/// A snapshot of a widget. The snapshot covers that widget, fades out and deletes itself.
class FadingPicture final : public QWidget
{
public:
    explicit FadingPicture(QWidget& covered)
        : m_picture(covered.grab())
    {
        setParent(&covered);
        setObjectName(QStringLiteral("fadingStage"));
        setAttribute(Qt::WA_TransparentForMouseEvents);
        setGeometry(covered.rect());
        m_opacity.setStartValue(1.0);
        m_opacity.setEndValue(0.0);
        m_opacity.setDuration(stageFadeMilliseconds);
        m_opacity.setEasingCurve(QEasingCurve::InOutQuad);
        connect(&m_opacity, &QVariantAnimation::valueChanged, this, [this] { update(); });
        connect(&m_opacity, &QVariantAnimation::finished, this, &QObject::deleteLater);
        m_opacity.start();
        show();
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        painter.setOpacity(m_opacity.currentValue().toDouble());
        painter.drawPixmap(QPoint(), m_picture);
    }

private:
    QPixmap m_picture;
    QVariantAnimation m_opacity;
};

} // namespace

StageFooter::StageFooter(const common::theme::Theme& theme, common::run::RunView& run, Stage& stage)
    : QWidget(&stage)
    , m_theme(theme)
    , m_run(run)
    , m_stage(stage)
    , m_everything(new QToolButton(this))
{
    setObjectName(QStringLiteral("stageFooter"));
    m_everything->setObjectName(QStringLiteral("showEverything"));
    m_everything->setProperty("link", true);
    m_everything->setFocusPolicy(Qt::TabFocus);
    stage.setFooter(*this);
    run.staged().beforeChange = [self = QPointer(this)] {
        if (self) {
            self->fadeOut();
        }
    };
    connect(m_everything, &QToolButton::clicked, this,
            [&staged = run.staged()] { staged.showEverything(!staged.showsEverything()); });
    connect(&theme, &common::theme::Theme::changed, this, &StageFooter::applyTheme);
    connect(&run, &common::run::RunView::stagingChanged, this, &StageFooter::arrange);
    connect(&run, &common::run::RunView::stateChanged, this, &StageFooter::readGauges);
    connect(&run.cursor(), &common::theme::Cursor::changed, this, &StageFooter::readGauges);
    connect(&stage, &Stage::arranged, this, [this, scale = gaugeScale()]() mutable {
        if (std::exchange(scale, gaugeScale()) != gaugeScale()) {
            arrange();
        }
    });
    applyTheme();
    arrange();
}

/// A presented task has its title in large type, and needs the height for its diagram.
double StageFooter::gaugeScale() const
{
    return m_stage.isPresenting() && m_run.stepper().isActive() ? 0.6 : 1;
}

void StageFooter::applyTheme()
{
    m_painter = std::make_unique<common::theme::Painter>(m_theme);
    m_measure = std::make_unique<common::theme::FontMeasure>(m_theme);
    update();
}

void StageFooter::arrange()
{
    const render::Vocabulary vocabulary{.staging = m_run.staging()};
    const auto& staging = render::stagingOf(vocabulary);
    m_everything->setText(m_run.staged().showsEverything() ? tr("Show less")
                                                           : tr("Show everything"));
    m_everything->adjustSize();
    const int height =
        std::max(m_everything->height(), qRound(gaugeScale() * render::gaugeBandHeight(staging)));
    // The strip would name nodes and use terms that the lesson's stage still hides.
    m_stage.showPictures({.hasUpper = staging.nodesPicture || staging.boardPicture,
                          .hasLower = staging.timelinePicture,
                          .hasBar = !m_run.staging(),
                          .footerHeight = m_run.staged().hasStage() ? height : 0});
    resizeEvent(nullptr);
    readGauges();
    update();
}

void StageFooter::readGauges()
{
    auto gauges = m_run.staged().gauges();
    if (gauges == m_gauges) {
        return;
    }
    m_gauges = std::move(gauges);
    QStringList texts;
    for (const auto& gauge : m_gauges) {
        texts << QString::fromStdString(gauge.text);
    }
    setAccessibleDescription(texts.join(QLatin1Char('\n')));
    update();
}

void StageFooter::fadeOut()
{
    if (isVisible() && !m_theme.reducedMotion()) {
        const auto older = m_stage.pictures().findChildren<QWidget*>(QStringLiteral("fadingStage"),
                                                                     Qt::FindDirectChildrenOnly);
        new FadingPicture(m_stage.pictures());
        qDeleteAll(older);
    }
}

void StageFooter::resizeEvent(QResizeEvent* /*event*/)
{
    m_everything->move(width() - m_everything->width() - common::theme::Space::small,
                       height() - m_everything->height());
}

void StageFooter::paintEvent(QPaintEvent* /*event*/)
{
    if (const auto& staging = m_run.staging()) {
        // A single gauge is centred under the pictures. Several gauges use the whole width to the
        // left of the button.
        const int left = staging->gaugesBelow > 1 ? 0 : width() - m_everything->x();
        QPainter painter(this);
        painter.translate(left, 0);
        painter.scale(gaugeScale(), gaugeScale());
        m_painter->paint(painter,
                         render::drawGaugeBand(m_gauges, *staging,
                                               (m_everything->x() - left) / gaugeScale(),
                                               *m_measure));
    }
}

} // namespace lightcone::window
