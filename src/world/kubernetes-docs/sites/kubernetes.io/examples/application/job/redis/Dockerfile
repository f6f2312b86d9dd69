FROM python:3.14-slim
WORKDIR /app
RUN python -m pip install --no-cache-dir redis
COPY worker.py rediswq.py ./
CMD ["python", "worker.py"]
